import { tokTypes, tokenizer } from 'acorn'

/**
 * A plugin for tsup that gives the private members of all classes the same few names, which compress better. Terser
 * alone gives each name in the bundle a name of its own.
 *
 * @type {NonNullable<import('tsup').Options['plugins']>[number]}
 */
export const privateNames = {
  name: 'private-names',
  renderChunk(code, { type }) {
    return type === 'chunk' ? { code: withSharedPrivateNames(code) } : undefined
  },
}

const letters = 'abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ_$'

/** @param {string} code */
export function withSharedPrivateNames(code) {
  /** @type {Map<string, string>} */
  const names = new Map()
  let [result, depth] = ['', 0]
  for (const { type, start, end } of tokenizer(code, { ecmaVersion: 'latest' })) {
    if (type === tokTypes.braceL || type === tokTypes.dollarBraceL) depth++
    // An inner class also sees the names of the outer one.
    else if (type === tokTypes.braceR && --depth === 0) names.clear()
    if (type !== tokTypes.privateId) continue
    const name = code.slice(start, end)
    const letter = names.get(name) ?? letters[names.size]
    if (letter === undefined) throw new Error(`The class with ${name} has too many private members`)
    names.set(name, letter)
    // The spaces keep the positions in source maps correct.
    result += code.slice(result.length, start) + `#${letter}`.padEnd(name.length)
  }
  return result + code.slice(result.length)
}
