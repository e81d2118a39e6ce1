import { shellWord } from '@goethe/input'
import type { Command } from 'commander'

export { shellWord }

/** An address of a database that has no room for a password. */
const publicAddress = /^postgres(ql)?:\/\/([\w.-]+@)?[\w.-]+(:\d+)?\/[\w-]*$/

export type OptionChanges = Readonly<Record<string, string | number | bigint | true | undefined>>

/**
 * Returns the command as it was typed, but with other options, so that the user can run it again.
 * `changes` maps the attribute names of options to their new values. Undefined leaves an option
 * out. Further lines name the variables that stand for secrets.
 */
export function commandLinesOf(
  command: Command,
  changes: OptionChanges,
  args: readonly string[] = command.args,
): string[] {
  const hints: string[] = []
  const options = command.options.flatMap((option) => {
    const name = option.attributeName()
    const isChanged = Object.hasOwn(changes, name)
    if (!isChanged && command.getOptionValueSource(name) !== 'cli') return []
    const value: unknown = isChanged ? changes[name] : command.getOptionValue(name)
    if (value === undefined) return []
    if (value === true) return [option.long!]
    // A secret must not appear on a terminal, nor in the log of a job.
    if (name === 'token' || (name === 'postgres' && !publicAddress.test(value as string))) {
      const variable = `GOETHE_${name.toUpperCase()}`
      hints.push(`The variable ${variable} must contain the value of ${option.long}`)
      return [option.long!, `"$${variable}"`]
    }
    if (name === 'columns') return [option.long!, shellWord((value as string[]).join(','))]
    // A terminal shows a tab as spaces.
    if (name === 'delimiter' && value === '\t') return [option.long!, 'tab']
    return [value].flat().flatMap((one) => [option.long!, shellWord(String(one))])
  })
  const words = ['goethe', command.name(), ...args.map(shellWord), ...options]
  return [`  ${words.join(' ')}`, ...hints]
}
