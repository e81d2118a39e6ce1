import type { EventQueryItem } from '@goethe/core'
import { type Command, Option } from 'commander'
import { parseTag, parseType } from './event-label.js'
import { repeatable } from './repeatable.js'

/** Options that select events by type and tags. */
export interface MatchOptions {
  type?: string[]
  tag?: string[]
}

/** Adds --type and --tag to a command that reads. */
export function withMatchOptions(command: Command): Command {
  return command
    .addOption(
      new Option(
        '--type <type>',
        'only events of this type; repeat it for one of several types',
      ).argParser(repeatable(parseType)),
    )
    .addOption(
      new Option(
        '--tag <tag>',
        'only events with this tag, such as order:17; repeat it for events with all of the tags',
      ).argParser(repeatable(parseTag)),
    )
}

/** Returns the query of the options, or undefined for all events. */
export function matchOf({ type: types, tag: tags }: MatchOptions): EventQueryItem | undefined {
  if (types === undefined && tags === undefined) return undefined
  return { ...(types && { types }), ...(tags && { tags }) }
}
