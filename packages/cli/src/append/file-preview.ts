/** Looks at the times of each file before anything is stored. A pipe cannot be read twice, so it gets no such look. */
import type { EventLogApi, LogEvent } from '@goethe/core'
import { eventBytesMaxDefault } from '@goethe/core/internal'
import {
  type EventOptions,
  type EventParser,
  InputError,
  type InputEvent,
  mayHaveBegunWith,
  openInput,
  recordsOf,
} from '@goethe/input'
import { Progress } from '../output/progress.js'
import type { Shell } from '../shell.js'
import { isPipe } from './is-pipe.js'
import { TimeDirection } from './time-direction.js'

interface Source {
  readonly files: readonly string[]
  readonly parser: EventParser
  readonly options: EventOptions & { skip?: number; resume?: true; resumeAfter?: bigint }
}

/** So many changes of the time show the direction. */
const stepsMax = 1000

/** Returns the files to store oldest first. Throws for a file whose times in the repeated hour need an option. */
export async function backwardFilesOf(
  shell: Shell,
  source: Source,
  log: EventLogApi | undefined,
): Promise<Set<string>> {
  const { files, options } = source
  const backward = new Set<string>()
  if (options.timeField === undefined) return backward
  let previous: TimeDirection | undefined
  for (const file of files) {
    if (await isPipe(file)) {
      previous = undefined
      continue
    }
    const { direction, first } = await preview(shell, file, source, previous)
    if (!direction.isEmpty) previous = direction
    if (!direction.isNewestFirst) continue
    if (options.skip) throw skipError(file)
    if (!(await continuesBackwards(log, first!, options))) backward.add(file)
  }
  return backward
}

async function preview(
  shell: Shell,
  file: string,
  { parser: own, options }: Source,
  previous: TimeDirection | undefined,
): Promise<{ direction: TimeDirection; first: InputEvent | undefined }> {
  const parser = own.forPreview()
  const checksHour = options.timeZone !== undefined && (options.repeatedHour ?? 'order') === 'order'
  const direction = new TimeDirection(options)
  let first: InputEvent | undefined
  /** How many more rows are bad than good. */
  let badLead = 0
  const written = {
    ...options,
    needsJson: true,
    namedColumn: parser.namedColumn,
    skipsLabels: true,
    recordBytesMax: parser.storesWholeRecords ? async () => eventBytesMaxDefault : undefined,
    onBadRow: () => void badLead++,
  }
  let progress: Progress | undefined
  try {
    const input = await openInput(file, shell)
    const title = `Checking the times of ${file}`
    if (checksHour) progress = new Progress(shell, { title, unit: 'bytes', total: input.sizeBytes })
    for await (const records of recordsOf(input, written, async () => {})) {
      for (const record of records) {
        try {
          const event = parser.parse(record)
          first ??= event
          direction.add(event.time!, parser.hasDoubtfulTime, record.place)
          badLead--
        } catch (error) {
          if (!(error instanceof InputError) || error.concernsAllRows) throw error
          badLead++
        }
      }
      progress?.update(input.bytesRead)
      if (badLead > stepsMax || (!checksHour && direction.steps >= stepsMax)) break
    }
  } catch (error) {
    // The real reading reports it in its place.
    if (!(error instanceof InputError)) throw error
  } finally {
    progress?.stop()
  }
  if (checksHour) {
    direction.checkAfter(previous)
    direction.checkRepeatedHour()
  }
  return { direction, first }
}

/**
 * Whether the import continues one that has stored this file from its top, as release 0.14 and a pipe do. It then keeps
 * that order, because it knows a trimmed or edited row by its place. A later file begins with another row.
 */
async function continuesBackwards(
  log: EventLogApi | undefined,
  first: InputEvent,
  { resume, resumeAfter, keyField }: Source['options'],
): Promise<boolean> {
  if (log === undefined || keyField !== undefined || (resume ?? resumeAfter) === undefined)
    return false
  const direction = new TimeDirection()
  const from = { after: resumeAfter ?? 0n }
  let start: LogEvent | undefined
  for await (const event of log.read(first.topic, { from, limit: stepsMax })) {
    start ??= event
    direction.add(BigInt(event.time.getTime()))
  }
  return direction.mostlyFalls && mayHaveBegunWith(first, start!, await log.describe(first.topic))
}

function skipError(file: string): InputError {
  return new InputError(
    `${file} has its newest row first, so --skip may count from either of its ends`,
    {
      advice:
        'If the earlier command has stored its oldest rows, also pass --newest-first. To count from the top, and keep the order of the file, pass the file as standard input',
      fault: 'options',
    },
  )
}
