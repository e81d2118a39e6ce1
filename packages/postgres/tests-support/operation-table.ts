/** Reads the types in src/operations with the TypeScript compiler. */
import { fileURLToPath } from 'node:url'
import ts from 'typescript'

export interface TableKey {
  /** Such as ['limit', 'name']. Arrays and records add no step. */
  readonly path: readonly string[]
  readonly isOptional: boolean
  readonly mayBeFalseOrNull: boolean
}

export interface TableEntry {
  readonly name: string
  readonly request: readonly TableKey[]
  readonly answer: readonly TableKey[]
}

const fileOf = (path: string): string => fileURLToPath(new URL(path, import.meta.url))

/** The interfaces that make up the table, by their files. */
const interfaces = {
  [fileOf('../src/operations/index.ts')]: 'Operations',
  [fileOf('../src/operations/statements.ts')]: 'Statements',
}

export function readOperationTable(): TableEntry[] {
  const program = ts.createProgram(Object.keys(interfaces), {
    strict: true,
    types: [],
    lib: ['lib.es2024.d.ts'],
    module: ts.ModuleKind.Preserve,
    paths: { '@goethe/core/internal/*': [fileOf('../../core/src/internal/*.ts')] },
  })
  const checker = program.getTypeChecker()
  return Object.entries(interfaces).flatMap(([file, name]) => {
    const exported = checker.getExportsOfModule(
      checker.getSymbolAtLocation(program.getSourceFile(file)!)!,
    )
    const table = checker.getDeclaredTypeOfSymbol(exported.find((one) => one.name === name)!)
    return table.getProperties().map((operation) => {
      const keysAt = (side: string): TableKey[] =>
        keysOf(
          checker,
          checker.getTypeOfSymbol(checker.getTypeOfSymbol(operation).getProperty(side)!),
          [],
        )
      return { name: operation.name, request: keysAt('request'), answer: keysAt('answer') }
    })
  })
}

function keysOf(checker: ts.TypeChecker, type: ts.Type, path: readonly string[]): TableKey[] {
  const within = (inner: ts.Type): TableKey[] => keysOf(checker, inner, path)
  if (type.isUnion()) return type.types.flatMap(within)
  if (!(type.flags & (ts.TypeFlags.Object | ts.TypeFlags.Intersection))) return []
  const element = type.getNumberIndexType() ?? type.getStringIndexType()
  if (element !== undefined) return within(element)
  return type.getProperties().flatMap((property) => {
    const own = checker.getTypeOfSymbol(property)
    const admits = (value: ts.Type): boolean => checker.isTypeAssignableTo(value, own)
    const key = {
      path: [...path, property.name],
      isOptional: admits(checker.getUndefinedType()),
      mayBeFalseOrNull: admits(checker.getFalseType()) || admits(checker.getNullType()),
    }
    return [key, ...keysOf(checker, own, key.path)]
  })
}
