import type { ConflictingEvents } from '@goethe/core'
import { checkSelector } from '@goethe/core/internal/arguments'
import { type Command, InvalidArgumentError, Option } from 'commander'
import { checked, parseTag, parseType } from './event-label.js'
import { parseEventId } from './event-id.js'
import { parseSelector } from './position.js'
import { repeatable } from './repeatable.js'

/** Options that describe the events that prevent an append. */
export interface ConflictOptions {
  unlessType?: string[]
  unlessTag?: string[]
  unlessIn?: string
  unlessAfter?: bigint
}

/** The names of these options, as commands know them. */
export const conflictOptions = ['unlessType', 'unlessTag', 'unlessIn', 'unlessAfter'] as const

/** The heading of conditions in --help. */
export const conditionsHeading = 'Conditions:'

/** Adds the options whose names begin with --unless. */
export function withConflictOptions(command: Command): Command {
  const options = [
    new Option(
      '--unless-type <type>',
      'do not append if there is an event of this type; repeat it for several types',
    ).argParser(repeatable(parseType)),
    new Option(
      '--unless-tag <tag>',
      'do not append if there is an event with this tag; repeat it for events with all of the tags',
    ).argParser(repeatable(parseTag)),
    new Option(
      '--unless-in <topics>',
      "topics of such events: a topic, 'prefix*' or '*' (default: the topic of the append)",
    ).argParser(parseTopics),
    new Option(
      '--unless-after <id>',
      'only events after this id prevent the append (default: all events)',
    ).argParser(parseLastId),
  ]
  for (const option of options) command.addOption(option.helpGroup(conditionsHeading))
  return command
}

/** Returns the events that prevent an append, or undefined without such an option. */
export function conflictOf(options: ConflictOptions): ConflictingEvents | undefined {
  if (conflictOptions.every((name) => options[name] === undefined)) return undefined
  const { unlessType: types, unlessTag: tags, unlessIn: topics, unlessAfter: after } = options
  return {
    match: types === undefined && tags === undefined ? undefined : { types, tags },
    in: topics === undefined ? undefined : parseSelector(topics),
    after,
  }
}

function parseTopics(text: string): string {
  checked(() => checkSelector(parseSelector(text)))
  return text
}

function parseLastId(text: string): bigint {
  // A sequence would be an id of 1970, after which all events come.
  if (text === '0' || /^\d{17,}$/.test(text)) return parseEventId(text)
  throw new InvalidArgumentError(
    'It must be the id of an event, such as 1767225600123456789. goethe read --json prints it.',
  )
}
