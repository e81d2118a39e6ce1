// The bundler of declarations keeps all that an exported type mentions, even in a constructor that only our own code
// calls. Users then meet those classes in their editors, and when they search the installed types.
import { dirname, resolve } from 'node:path'
import ts from 'typescript'

/**
 * Returns the classes that the declarations have, although no entry point exports them or a class that extends them.
 *
 * @param files the built declarations of all entry points, which share a folder
 */
export function internalClasses(files: string[]) {
  const program = ts.createProgram(files, {
    module: ts.ModuleKind.Preserve,
    noLib: true,
    types: [],
  })
  const checker = program.getTypeChecker()
  const declarationsOf = (symbol: ts.Symbol) =>
    (symbol.flags & ts.SymbolFlags.Alias ? checker.getAliasedSymbol(symbol) : symbol)
      .declarations ?? []

  const folders = new Set(files.map((file) => resolve(dirname(file))))
  const sources = program
    .getSourceFiles()
    .filter(({ fileName }) => folders.has(resolve(dirname(fileName))))
  const entries = sources.filter(({ fileName }) =>
    files.some((file) => resolve(file) === resolve(fileName)),
  )
  const exported = entries
    .flatMap((entry) => checker.getSymbolAtLocation(entry) ?? [])
    .flatMap((entry) => checker.getExportsOfModule(entry))
    .flatMap(declarationsOf)
    .filter(ts.isClassDeclaration)
  const bases = exported
    .flatMap(({ heritageClauses = [] }) => heritageClauses.flatMap(({ types }) => [...types]))
    .flatMap(({ expression }) => checker.getSymbolAtLocation(expression) ?? [])
    .flatMap(declarationsOf)

  const shown = new Set([...exported, ...bases])
  return sources
    .flatMap(({ statements }) => statements.filter(ts.isClassDeclaration))
    .filter((declaration) => !shown.has(declaration))
    .flatMap(({ name }) => name?.text ?? [])
}
