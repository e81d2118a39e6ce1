// The sources import SQL files as text. The builds use esbuild's loader for that, and the tests use this.
import type { ViteUserConfig } from 'vitest/config'

/** Returns the code of a module that exports the text. */
export function sqlModule(text: string) {
  return `export default ${JSON.stringify(text)}`
}

export const sqlForTests: Extract<
  NonNullable<ViteUserConfig['plugins']>[number],
  { name: string }
> = {
  name: 'sql-as-text',
  transform: (text, id) => (id.endsWith('.sql') ? sqlModule(text) : undefined),
}
