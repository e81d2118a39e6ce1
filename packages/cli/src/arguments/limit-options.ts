/** The options of `goethe consume` for a limit that workers share. */
import type { ConsumerLimit } from '@goethe/core'
import { type Command, InvalidArgumentError, Option } from 'commander'
import { exitCode } from '../output/exit-code.js'
import { Failure } from '../output/failure.js'
import { parsePositiveDuration } from './duration.js'
import { parseCount } from './quantity.js'

type Rate = Pick<ConsumerLimit, 'count' | 'perMs'>

export interface LimitOptions {
  limitName?: string
  limitConcurrency?: number
  limitRate?: Rate
  priority?: number
}

export function withLimitOptions(command: Command): Command {
  for (const option of [
    new Option('--limit-name <name>', 'all workers and consumers with this name share one limit'),
    new Option(
      '--limit-concurrency <number>',
      'at most this many of their events run at once',
    ).argParser(parseCount),
    new Option(
      '--limit-rate <count/duration>',
      'at most this many of their events start in that time, such as 100/1m',
    ).argParser(parseRate),
    new Option(
      '--priority <number>',
      'the consumer with the highest priority goes first (default: 0)',
    ).argParser(parsePriority),
  ])
    command.addOption(option.helpGroup('Shared limit:'))
  return command
}

/** Throws if the options do not make a whole limit. */
export function limitOf(options: LimitOptions): ConsumerLimit | undefined {
  const { limitName: name, limitConcurrency: concurrency, limitRate: rate, priority } = options
  if ((name ?? concurrency ?? rate ?? priority) === undefined) return undefined
  if (name === undefined)
    throw new Failure('--limit-concurrency, --limit-rate and --priority need --limit-name', {
      exitCode: exitCode.wrongUsage,
    })
  if ((concurrency ?? rate) === undefined)
    throw new Failure('--limit-name needs --limit-concurrency, --limit-rate or both', {
      exitCode: exitCode.wrongUsage,
    })
  return { name, concurrency, ...rate }
}

/** Parses `100/1m`, or `100/m`. */
function parseRate(text: string): Rate {
  const [, count, window] = /^(\d+)\/(.+)$/.exec(text) ?? []
  if (count === undefined || window === undefined)
    throw new InvalidArgumentError('It must be a count and a duration, such as 100/1m or 5/s.')
  return {
    count: parseCount(count),
    perMs: parsePositiveDuration(/\d/.test(window) ? window : `1${window}`),
  }
}

function parsePriority(text: string): number {
  if (/^-?\d+$/.test(text)) return Number(text)
  throw new InvalidArgumentError('It must be a whole number.')
}
