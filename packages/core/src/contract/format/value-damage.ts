/** A database with segments returns a damaged value as empty bytes, with the reason in this property. */
const damage = Symbol.for('@goethe/core/damage')

/** Returns why the database could not read a value; undefined if it could. */
export function damageOfValue(bytes: Uint8Array): string | undefined {
  return (bytes as { [damage]?: string })[damage]
}
