/** Checks the values of command-line options. */

export function countOf(option: string, text: string, min = 0): number {
  if (/^\d+$/.test(text) && Number(text) >= min) return Number(text)
  throw new Error(`--${option} must be a whole number from ${min} on, not '${text}'.`)
}

/** Returns all known ways if the command names none. */
export function waysOf<Way extends string>(
  known: readonly Way[],
  named: readonly string[] = known,
): Way[] {
  return named.map((name) => {
    const way = known.find((one) => one === name)
    if (way === undefined) throw new Error(`--way must be ${known.join(' or ')}, not '${name}'.`)
    return way
  })
}
