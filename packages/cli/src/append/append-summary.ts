/** Prints the result of `append` and `import`, and after a failed `append` the command that continues it. */
import { formatCount, plural } from '@goethe/core/internal/text'
import { type Appended, InputError } from '@goethe/input'
import type { Command } from 'commander'
import { conflictOptions } from '../arguments/conflict-options.js'
import { type OptionChanges, commandLinesOf } from '../arguments/command-line.js'
import { endingOf } from '../ending.js'
import { exitCode } from '../output/exit-code.js'
import { exitCodeOf } from '../output/failure.js'
import { type FormatOptions, isJson } from '../opening/log-command.js'
import { escapeControls } from '../output/payload.js'
import type { Shell } from '../shell.js'
import { isPipe } from './is-pipe.js'
import { keepBadRowsNote } from './row-advice.js'
import type { Passed } from './stored-records.js'

/** Prints what was appended. */
export async function tellAppended(
  { output }: Shell,
  appended: Appended,
  options: FormatOptions,
  more: {
    skipped?: number | undefined
    leftOut?: number | undefined
    changed?: number | undefined
  } = {},
): Promise<void> {
  if (isJson(options, output)) return output.json({ ...appendedFields(appended), ...more })
  const { skipped = 0, changed = 0 } = more
  if (skipped > 0) await output.line(`${plural(skipped, 'event')} skipped: already imported`)
  if (changed > 0)
    await output.line(
      `${plural(changed, 'changed row')} skipped: the log keeps the earlier version`,
    )
  await output.line(appendedLine(appended))
}

/**
 * Whether the error advises the user to remove lines that are already stored. No command can then continue the input.
 */
export function removesStoredLines(error: unknown): boolean {
  return error instanceof InputError && error.removesEarlierLines
}

export const storedLinesNote =
  'Those lines became events and stay in the log. Leave them out of the next input'

/** Prints how far a failed append came, and the command that continues there. */
export async function tellBrokenOff(
  { notes }: Shell,
  appended: Appended,
  {
    error,
    command,
    passed,
    input,
    order,
  }: { error: unknown; command: Command; passed: Passed; input: string; order?: OptionChanges },
): Promise<void> {
  const { count } = appended
  const isUnknown = exitCodeOf(error) === exitCode.outcomeUnknown
  if (count === 0 && !isUnknown) return
  if (command.getOptionValue('keyField') !== undefined) {
    await notes.lines([
      `${plural(count, 'event')} appended. Fix the cause, then continue with this command, which skips the stored rows:`,
      ...commandLinesOf(command, conditionsAfter(appended, command)),
    ])
    return
  }
  // `passed.records` are those that this command has skipped, and `passed.leftOut` the bad rows so far.
  const stored = passed.records + count
  const sum = `${plural(count, 'event')} appended; ${input} is stored up to its event ${formatCount(stored)}`
  // A pipe that the user interrupted may produce other input the next time, so nothing can continue
  // it.
  if (
    endingOf(error) !== undefined &&
    (await isPipe(command.getOptionValue('lines') as string | undefined))
  ) {
    await notes.line(sum)
    return
  }
  if (!isUnknown && removesStoredLines(error)) {
    await notes.lines([sum, storedLinesNote])
    return
  }
  const changes = {
    ...order,
    skip: stored === 0 ? undefined : stored,
    leftOut: passed.leftOut === 0 ? undefined : passed.leftOut,
    ...conditionsAfter(appended, command),
  }
  await notes.lines([
    sum,
    ...(isUnknown
      ? ['Later events may be stored, too. First, compare the last event of the log with the input']
      : []),
    ...(passed.leftOut > 0 ? [keepBadRowsNote] : []),
    'Fix the cause, then continue with the same input:',
    ...commandLinesOf(command, changes),
  ])
}

/** Returns the conditions with which a later command follows the appended events. */
export function conditionsAfter({ last }: Appended, command: Command): OptionChanges {
  // `conflictOptions` are the names of --unless-type, --unless-tag, --unless-in and --unless-after.
  const isConditional = (name: string): boolean => command.getOptionValue(name) !== undefined
  return {
    ...(last && isConditional('expect') && { expect: last.lastSequence }),
    ...(last && conflictOptions.some(isConditional) && { unlessAfter: last.lastId }),
  }
}

/** Describes what was appended, as JSON fields for programs. */
function appendedFields({ count, topics, first, last }: Appended): object {
  if (first === undefined || last === undefined) return { count: 0 }
  const isOne = topics.size === 1
  return {
    ...(isOne ? { topic: first.topic } : { topics: topics.size }),
    count,
    firstId: first.firstId,
    lastId: last.lastId,
    ...(isOne ? { firstSequence: first.firstSequence, lastSequence: last.lastSequence } : {}),
    durability: last.durability,
    ...(last.repeated ? { repeated: true } : {}),
  }
}

/** Describes what was appended, as a sentence for people. */
function appendedLine({ count, topics, first, last }: Appended): string {
  if (first === undefined || last === undefined) return 'nothing to append'
  const events = plural(count, 'event')
  if (topics.size > 1) {
    return `${events} appended to ${plural(topics.size, 'topic')}, last id ${last.lastId}`
  }
  const sequences =
    count === 1 ? `#${first.firstSequence}` : `#${first.firstSequence} to #${last.lastSequence}`
  const verb = last.repeated ? 'already appended' : 'appended'
  return `${events} ${verb} to ${escapeControls(first.topic)}: ${sequences}, last id ${last.lastId}`
}
