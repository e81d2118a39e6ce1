// Under `declaration: true`, TypeScript writes out the inferred type of all that a program exports. It can name a type
// of ours only if an entry point exports it, and the program loads that entry point. The declarations of one may load another.
import { basename, dirname, resolve } from 'node:path'
import ts from 'typescript'

/** Only our own packages use the members that have these types. An export would promise them to programs. */
const internal = new Set([
  'Attendance',
  'CheckedQuery',
  'EventIndex',
  'EventRange',
  'RemoteLog',
  'RunData',
])

/**
 * Returns the types that an entry point uses but does not export, each as `FILE: TYPE, used by NAME`.
 *
 * @param files the built declarations of entry points
 */
export function namelessTypes(files: string[]) {
  const program = ts.createProgram(files, {
    module: ts.ModuleKind.Preserve,
    noLib: true,
    types: [],
  })
  const checker = program.getTypeChecker()
  const original = (symbol: ts.Symbol) =>
    symbol.flags & ts.SymbolFlags.Alias ? checker.getAliasedSymbol(symbol) : symbol

  return files.flatMap((file) => {
    const source = program.getSourceFile(file)
    if (source === undefined) throw new Error(`${file} is missing`)
    const loaded = source.statements
      .filter(ts.isImportDeclaration)
      .map(({ moduleSpecifier }) => moduleSpecifier)
      .filter((name) =>
        files.some((entry) => name.getText() === `'./${basename(entry, '.d.ts')}.js'`),
      )
    const exported = new Set([source, ...loaded].flatMap(exportsOf))
    const reached = new Set(exportsOf(source))
    const nameless = new Map<ts.Symbol, string>()
    // The loop also visits what it adds to the set.
    for (const user of reached) {
      for (const { name, isShown } of declarationsOf(user, file).flatMap(usesIn)) {
        const symbol = checker.getSymbolAtLocation(name)
        const used = symbol && original(symbol)
        if (used === undefined || declarationsOf(used, file).length === 0) continue
        if (internal.has(used.name)) continue
        reached.add(used)
        // A class that extends a variable, such as our emitters, does not show the type of that variable.
        const isBase =
          !exported.has(user) && (user === used || user.flags & ts.SymbolFlags.Variable)
        if (isBase) continue
        if (isShown && !exported.has(used) && needsName(used) && !nameless.has(used))
          nameless.set(used, `${file}: ${used.name}, used by ${user.name}`)
      }
    }
    return [...nameless.values()]
  })

  /** TypeScript writes out an alias that it cannot reach. But it tries to import one that a shared file exports. */
  function needsName(symbol: ts.Symbol) {
    // A member of a namespace is named through that namespace.
    if (symbol.declarations?.some(({ parent }) => ts.isModuleBlock(parent))) return false
    if (!(symbol.flags & ts.SymbolFlags.TypeAlias)) return true
    const source = symbol.declarations?.[0]?.getSourceFile()
    return source !== undefined && exportsOf(source).includes(symbol)
  }

  /** @param module a file, or the name under which another file imports it */
  function exportsOf(module: ts.Node) {
    const symbol = checker.getSymbolAtLocation(module)
    return symbol === undefined ? [] : checker.getExportsOfModule(symbol).map(original)
  }
}

/** Returns the declarations of a symbol in the package of an entry point. */
function declarationsOf({ declarations = [] }: ts.Symbol, file: string) {
  return declarations.filter(
    (node) =>
      !ts.isTypeParameterDeclaration(node) &&
      resolve(dirname(node.getSourceFile().fileName)) === resolve(dirname(file)),
  )
}

/** Returns the names that a declaration uses. An inferred type shows the members of a base type, but not its name. */
function usesIn(node: ts.Node): { name: ts.Node; isShown: boolean }[] {
  const modifiers = ts.getCombinedModifierFlags(node as ts.Declaration)
  if (modifiers & ts.ModifierFlags.NonPublicAccessibilityModifier) return []
  // The type of a class is written as `typeof Class`.
  if (ts.isConstructorDeclaration(node)) return []
  // abstract-level marks the private methods of a store with an underscore.
  if (ts.isMethodDeclaration(node) && node.name.getText().startsWith('_')) return []
  const uses = []
  if (ts.isQualifiedName(node)) uses.push({ name: node.left, isShown: true })
  if (ts.isTypeReferenceNode(node)) uses.push({ name: node.typeName, isShown: true })
  if (ts.isTypeQueryNode(node)) uses.push({ name: node.exprName, isShown: false })
  if (ts.isExpressionWithTypeArguments(node)) uses.push({ name: node.expression, isShown: false })
  node.forEachChild((child) => void uses.push(...usesIn(child)))
  return uses
}
