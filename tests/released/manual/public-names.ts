/** Lists what the entry points of `goethe` offer, and finds the part of it that a manual shows. */
import ts from 'typescript'

/** The paths of an export's members, options and string values, such as `open.shared`, by `ENTRY NAME`. */
export type PublicNames = ReadonlyMap<string, ReadonlySet<string>>

/**
 * Reads the exports of the entry points whose names begin with `goethe`.
 *
 * @param paths as the compiler option of that name, with absolute paths
 */
export function publicNames(paths: Record<string, string[]>): PublicNames {
  const entries = Object.entries(paths).filter(([name]) => name.startsWith('goethe'))
  const program = ts.createProgram(
    entries.flatMap(([, files]) => files),
    {
      paths,
      strict: true,
      module: ts.ModuleKind.Preserve,
      target: ts.ScriptTarget.ES2022,
      lib: ['lib.es2023.d.ts', 'lib.esnext.disposable.d.ts'],
      types: ['node'],
    },
  )
  const checker = program.getTypeChecker()
  const names = new Map<string, ReadonlySet<string>>()
  for (const [entry, [file]] of entries) {
    const module = checker.getSymbolAtLocation(program.getSourceFile(file!)!)!
    for (const symbol of checker.getExportsOfModule(module))
      names.set(`${entry} ${symbol.name}`, membersOf(symbol, checker))
  }
  return names
}

/** Returns the words in the code of these pages, and in their headings of one word. */
export function shownWords(pages: readonly string[]): Set<string> {
  const code = pages.flatMap((page) => page.match(/```[^]*?```|`[^`\n]+`|^#+ \w+$/gm) ?? [])
  const withoutComments = code.join('\n').replaceAll(/\/\/ .*/g, '')
  return new Set(withoutComments.match(/\w+(-\w+)*/g))
}

/**
 * Returns the shown names that are gone. A type that the manual does not name may go or get another name, but while it
 * exists, it keeps the members that the manual shows.
 */
export function missingNames(
  released: PublicNames,
  present: PublicNames,
  shown: ReadonlySet<string>,
): string[] {
  return [...released].flatMap(([line, members]) => {
    const kept = present.get(line)
    if (kept === undefined) return shown.has(line.split(' ')[1]!) ? [`lacks ${line}`] : []
    return [...members]
      .filter((path) => !kept.has(path) && path.split('.').every((name) => shown.has(name)))
      .map((path) => `lacks ${line}.${path}`)
  })
}

/** Follows the types that have no name, such as inline options. Each named type has an export of its own. */
function membersOf(exported: ts.Symbol, checker: ts.TypeChecker): Set<string> {
  const symbol =
    exported.flags & ts.SymbolFlags.Alias ? checker.getAliasedSymbol(exported) : exported
  const members = new Set<string>()
  const visit = (type: ts.Type, path: readonly string[]): void => {
    if (path.length === depthMax) return
    if (type.isStringLiteral()) members.add([...path, type.value].join('.'))
    if (type.isUnionOrIntersection()) return type.types.forEach((one) => visit(one, path))
    if (!(type.flags & ts.TypeFlags.Object)) return
    for (const property of type.getProperties().filter(isPublic)) {
      members.add([...path, property.name].join('.'))
      visitUnnamed(checker.getTypeOfSymbol(property), [...path, property.name])
    }
    const signatures = [...type.getCallSignatures(), ...type.getConstructSignatures()]
    for (const parameter of signatures.flatMap(({ parameters }) => parameters))
      visitUnnamed(checker.getTypeOfSymbol(parameter), path)
  }
  const visitUnnamed = (type: ts.Type, path: readonly string[]): void => {
    if (type.aliasSymbol !== undefined) return
    if (type.isUnionOrIntersection()) return type.types.forEach((one) => visitUnnamed(one, path))
    if (type.isStringLiteral() || (type.getSymbol()?.flags ?? 0) & unnamed) visit(type, path)
  }
  if (symbol.flags & ts.SymbolFlags.Type) visit(checker.getDeclaredTypeOfSymbol(symbol), [])
  if (symbol.flags & ts.SymbolFlags.Value) visit(checker.getTypeOfSymbol(symbol), [])
  return members
}

/** A type may contain itself. */
const depthMax = 4

const unnamed = ts.SymbolFlags.TypeLiteral | ts.SymbolFlags.Method

/** Leaves out the members of other libraries, and those that the declarations of the package lack. */
function isPublic(property: ts.Symbol): boolean {
  const file = property.declarations?.[0]?.getSourceFile().fileName ?? ''
  const isInternal = property.getJsDocTags().some(({ name }) => name === 'internal')
  return !file.includes('/node_modules/') && !property.name.startsWith('#') && !isInternal
}
