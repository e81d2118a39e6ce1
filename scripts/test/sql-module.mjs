// The sources import SQL files as text. The builds use esbuild's loader for that, and the tests use this.

/**
 * Returns the code of a module that exports the text.
 *
 * @param {string} text
 */
export function sqlModule(text) {
  return `export default ${JSON.stringify(text)}`
}

/** @type {Extract<NonNullable<import('vitest/config').ViteUserConfig['plugins']>[number], { name: string }>} */
export const sqlForTests = {
  name: 'sql-as-text',
  transform: (text, id) => (id.endsWith('.sql') ? sqlModule(text) : undefined),
}
