// `npm run reference`: writes the reference of the TypeScript API into the folder `reference`. TypeDoc
// reads the declarations of the package `goethe`, so the reference shows what users can import.
import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { declarationFiles } from './build-bundle.ts'
import { root } from '../support/run.ts'
import { setUp } from './set-up.ts'
import { step } from '../support/step.ts'

const reports = await setUp()
if (reports.some(({ result }) => result !== 'ok')) process.exit(1)
const { result } = await step('reference', 'Writing the reference', writeReference)
process.exitCode = result === 'ok' ? 0 : 1

async function writeReference() {
  const { Application, TSConfigReader } = await import('typedoc')
  // A name that several entry points export has its page in the first one, so `goethe` comes last.
  const [index = '', ...others] = declarationFiles
  const application = await Application.bootstrap(
    {
      name: 'Goethe',
      entryPoints: [...others, index].map((path) => path.replaceAll('\\', '/')),
      tsconfig: join(root, 'bundle/tsconfig.reference.json'),
      readme: 'none',
      sortEntryPoints: false,
      disableSources: true,
      excludeExternals: true,
      skipErrorChecking: true,
      validation: { notExported: false },
      logLevel: 'Warn',
    },
    [new TSConfigReader()],
  )
  const project = await application.convert()
  if (project === undefined) throw new Error('TypeDoc cannot read the declarations')
  for (const entry of project.children ?? []) {
    entry.name = entry.name === 'index' ? 'goethe' : `goethe/${entry.name}`
  }
  for (const reflection of Object.values(project.reflections)) {
    // This is TypeDoc's name for a destructured parameter.
    if (reflection.name === '__namedParameters') reflection.name = 'options'
  }
  application.validate(project)
  await application.generateDocs(project, join(root, 'reference'))
  const { logger } = application
  if (logger.hasErrors() || logger.hasWarnings()) throw new Error('TypeDoc has reported problems')
  return pathToFileURL(join(root, 'reference/index.html')).href
}
