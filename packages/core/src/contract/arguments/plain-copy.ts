/**
 * Copies an argument of the caller. A spread alone would lose the getters of a class, so this also reads the known
 * fields by name. Unknown fields stay, so that the log refuses them.
 */
export function plainCopy<Value extends object>(value: Value, known: readonly string[]): Value {
  const copy = { ...value } as Record<string, unknown>
  for (const name of known) {
    if (Object.hasOwn(copy, name)) continue
    const field: unknown = Reflect.get(value, name)
    if (field !== undefined) copy[name] = field
  }
  return copy as Value
}
