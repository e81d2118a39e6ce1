import type { Command } from 'commander'

/**
 * Returns the command as it was typed, but with other options, so that the user can run it again.
 * `changes` maps the attribute names of options to their new values. Undefined leaves an option
 * out.
 */
export function commandLineOf(
  command: Command,
  changes: Readonly<Record<string, string | number | bigint | true | undefined>>,
): string {
  const options = command.options.flatMap((option) => {
    const name = option.attributeName()
    const isChanged = Object.hasOwn(changes, name)
    if (!isChanged && command.getOptionValueSource(name) !== 'cli') return []
    const value: unknown = isChanged ? changes[name] : command.getOptionValue(name)
    if (value === undefined) return []
    if (value === true) return [option.long!]
    // A secret must not appear on a terminal, nor in the log of a job.
    if (name === 'token') return [option.long!, '"$GOETHE_TOKEN"']
    if (name === 'postgres') return [option.long!, '"$GOETHE_POSTGRES"']
    return [value].flat().flatMap((one) => [option.long!, shellWord(String(one))])
  })
  return ['goethe', command.name(), ...command.args.map(shellWord), ...options].join(' ')
}

/** Quotes a text if necessary, so that a shell reads it as one word. */
export function shellWord(text: string): string {
  return /^[\w@%+=:,./-]+$/.test(text) ? text : `'${text.replaceAll("'", String.raw`'\''`)}'`
}
