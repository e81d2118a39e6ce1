import type { Options } from 'tsup'

/**
 * A plugin for tsup that restores the names of classes that refer to themselves. If a method of
 * `EventLog` says `new EventLog()`, esbuild writes `var EventLog = class _EventLog`, and stack
 * traces and `console.log` show `_EventLog`. The option `keepNames` of esbuild also restores names,
 * but it calls a function whenever a function is created, even for each event.
 */
export const classNames: NonNullable<Options['plugins']>[number] = {
  name: 'class-names',
  renderChunk(code, { type }) {
    return type === 'chunk' ? { code: withClassNames(code) } : undefined
  },
}

/** Returns the code of a module with each class named like the variable that holds it. */
export function withClassNames(code: string) {
  const declarations = code.matchAll(/^var (\w+) = class (_\1)\b/gm)
  const names = new Map([...declarations].map(([, name, changed]) => [changed, name]))
  // Replaces the underscore by a space, so that positions in source maps stay correct.
  return code.replaceAll(/(?<![\w$.'"`#])_\w+\b(?!['"`:])/g, (word) => {
    const name = names.get(word)
    return name === undefined ? word : ` ${name}`
  })
}
