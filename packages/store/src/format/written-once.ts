/**
 * The keys whose values are written once, such as events. Only these values go to segments, because a value
 * that changes often would leave an unused copy in a segment with each change.
 */
export class WrittenOnce {
  readonly #prefixes: readonly Uint8Array[] | undefined

  /** Without prefixes, any value may be in a segment, and any write may replace one. */
  constructor(prefixes: readonly string[] | undefined) {
    this.#prefixes = prefixes?.map((prefix) => new TextEncoder().encode(prefix))
  }

  has(key: Uint8Array): boolean {
    return this.#prefixes === undefined || this.#prefixes.some((prefix) => startsWith(key, prefix))
  }

  /** Whether a write may replace a value in a segment. `replaces` is what the writer says. */
  isReplaced(key: Uint8Array, type: 'put' | 'del', replaces: boolean | undefined): boolean {
    return this.#prefixes === undefined || replaces === true || (type === 'del' && this.has(key))
  }
}

export function startsWith(key: Uint8Array, prefix: Uint8Array): boolean {
  for (let at = 0; at < prefix.length; at++) if (key[at] !== prefix[at]) return false
  return true
}
