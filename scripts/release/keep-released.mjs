// `npm run keep-released`: records the public interfaces of a release. CI then checks that
// later versions stay compatible with them. tests/released/README.md lists the files.
import '../support/check-node.mjs'

// Imported after the check of Node.js, because an old version cannot parse these modules.
const { appendFileSync, mkdirSync, readFileSync, readdirSync, rmSync, writeFileSync } =
  await import('node:fs')
const { dirname, join } = await import('node:path')
const { keepReleasedProtocol } = await import('../build/proto.mjs')
const { nameOfNewRelease, releaseNames, releasedFiles, releasesFolder } =
  await import('../support/releases.mjs')
const { root, runTool } = await import('../support/run.mjs')
const { packages, setUp } = await import('../build/set-up.mjs')

const releaseName = nameOrExit()
const release = join(releasesFolder, releaseName)
const reports = await setUp()
if (reports.some(({ result }) => result !== 'ok')) process.exit(1)
const earlierTypes = ['declarations', 'tsconfig.json'].flatMap(releasedFiles)
// The tests of upgrades install the schema of release 0.5.
const earlierSchemas = releasedFiles('postgres-schema.sql').filter(
  (path) => dirname(path) !== join(releasesFolder, '0.5'),
)
/** @type {Map<string, string>} */
const additions = new Map()
mkdirSync(release)
try {
  await keepReleasedProtocol(release)
  await keepDeclarations(join(release, 'declarations'))
  writeFileSync(join(release, 'tsconfig.json'), `${JSON.stringify(project(), undefined, 2)}\n`)
  const env = { ...process.env, GOETHE_TEST_KEEP_RELEASED: release }
  await runTool('vitest/vitest.mjs', ['run', 'tests/released/'], { loud: true, env })
  // The tests have written the new lines of each list into the folder of the release.
  for (const list of readdirSync(releasesFolder).filter((name) => name.endsWith('.txt'))) {
    additions.set(list, readFileSync(join(release, list), 'utf8'))
  }
} catch (error) {
  rmSync(release, { recursive: true })
  throw error
}
for (const [list, lines] of additions) {
  if (lines !== '') appendFileSync(join(releasesFolder, list), `# ${releaseName}\n${lines}`)
  rmSync(join(release, list))
}
// The tests have pinned the programs of the earlier releases, so these need their types no longer.
for (const path of earlierTypes) rmSync(path, { recursive: true, force: true })
// Versions only rise, so later SQL needs a comparison only with the newest schema.
for (const path of earlierSchemas) rmSync(path, { force: true })
console.log(`Now write programs that use what is new, in tests/released/uses/${releaseName}`)

function nameOrExit() {
  const { version } = JSON.parse(readFileSync(join(root, 'package.json'), 'utf8'))
  try {
    return nameOfNewRelease(version, releaseNames())
  } catch (error) {
    console.error(/** @type {Error} */ (error).message)
    process.exit(1)
  }
}

/** The project that compiles the programs of the release against its own declarations. */
function project() {
  const paths = {
    '@goethe/*': ['./declarations/*/index.d.ts', './declarations/*.d.ts'],
    // What the declarations import, where it is installed.
    '*': ['server', 'protocol', 'store', 'extensions', 'emmett'].map(
      (name) => `../../../../packages/${name}/node_modules/*`,
    ),
  }
  return {
    extends: '../../tsconfig.json',
    compilerOptions: { paths },
    // TypeScript would take a bare name with a dot for a file.
    include: [`../../uses/${releaseName}/**/*`],
  }
}

/**
 * Writes the declaration files of the packages, without comments.
 *
 * @param {string} destination
 */
async function keepDeclarations(destination) {
  const { default: ts } = await import('typescript')
  const printer = ts.createPrinter({ removeComments: true })
  for (const { folder, manifest } of packages()) {
    const dist = join(folder, 'dist')
    const names = readdirSync(dist).filter((name) => name.endsWith('.d.ts'))
    if (names.length === 0) continue
    const kept = join(destination, manifest.name.replace('@goethe/', ''))
    mkdirSync(kept, { recursive: true })
    for (const name of names) {
      const text = readFileSync(join(dist, name), 'utf8')
      const source = ts.createSourceFile(name, text, ts.ScriptTarget.Latest)
      writeFileSync(join(kept, name), printer.printFile(source))
    }
  }
}
