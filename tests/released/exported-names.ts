import { readFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import ts from 'typescript'
import type { Promises } from './promises.js'

/** The source file of each module, by the name with which programs import it. */
type Modules = Readonly<Record<string, string>>

/** Only Goethe's own packages may import these. */
const internalEntries = [
  '@goethe/cluster/serving',
  '@goethe/core/basics',
  '@goethe/core/engine',
  '@goethe/core/internal',
  '@goethe/postgres/connections',
  '@goethe/postgres/served',
]

/** Whether a line of `exportedNames` is meant for applications. */
export function isPublic(line: string): boolean {
  return !internalEntries.some((entry) => line.startsWith(`${entry} `))
}

/** Returns the entry points of the workspace in `root`, and the names that they export, including types. */
export function exportedNames(root: string): Promises {
  const { paths } = readJson(join(root, 'tsconfig.base.json')).compilerOptions
  const modules: Record<string, string> = {}
  for (const [name, [file]] of Object.entries<string[]>(paths)) modules[name] = join(root, file!)
  // The other entry points of the package `goethe` are modules of the workspace under a second name.
  const bundled = Object.keys(readJson(join(root, 'package.json')).exports ?? {})
  if (bundled.includes('.')) modules['goethe'] = join(root, 'bundle/index.ts')
  return [
    ...bundled.map((path) => `goethe${path.slice(1)}`),
    ...Object.entries(modules).flatMap(([module, file]) =>
      namesIn(file, modules).map((name) => `${module} ${name}`),
    ),
  ]
}

function readJson(file: string) {
  return ts.parseConfigFileTextToJson(file, readFileSync(file, 'utf8')).config
}

function namesIn(file: string, modules: Modules): string[] {
  const source = ts.createSourceFile(file, readFileSync(file, 'utf8'), ts.ScriptTarget.Latest)
  return source.statements.flatMap((statement) => {
    if (ts.isExportDeclaration(statement)) {
      const { exportClause, moduleSpecifier } = statement
      if (exportClause === undefined) {
        const { text } = moduleSpecifier as ts.StringLiteral
        return namesIn(modules[text] ?? join(dirname(file), text.replace(/\.js$/, '.ts')), modules)
      }
      return ts.isNamedExports(exportClause)
        ? exportClause.elements.map(({ name }) => name.text)
        : [exportClause.name.text]
    }
    const isExported =
      ts.canHaveModifiers(statement) &&
      ts.getModifiers(statement)?.some(({ kind }) => kind === ts.SyntaxKind.ExportKeyword)
    if (!isExported) return []
    if (ts.isVariableStatement(statement)) {
      return statement.declarationList.declarations.map(({ name }) => name.getText(source))
    }
    const { name } = statement as ts.DeclarationStatement
    return name === undefined ? [] : [name.getText(source)]
  })
}
