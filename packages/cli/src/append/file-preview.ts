/**
 * Reads the times of each input file before anything is stored, to find files that have their newest row first, and
 * times that are ambiguous because summer time ends. A pipe cannot be read twice, so it gets no such preview.
 */
import type { EventLogApi, LogEvent } from '@goethe/core'
import { eventBytesMaxDefault } from '@goethe/core/internal/basics'
import {
  type EventOptions,
  type EventParser,
  InputError,
  type InputEvent,
  RepeatedHourError,
  lineBytesMax,
  mayHaveBegunWith,
  openInput,
  recordsOf,
} from '@goethe/input'
import { Progress } from '../output/progress.js'
import type { Shell } from '../shell.js'
import { isPipe } from './is-pipe.js'
import { checkPayloadSize } from './refused-rows.js'
import { TimeDirection } from './time-direction.js'

interface Source {
  readonly files: readonly string[]
  readonly parser: EventParser
  readonly options: EventOptions & { skip?: number; resume?: true; resumeAfter?: bigint }
}

/** The preview of a file's direction ends once the time has changed this often from one row to the next. */
const stepsMax = 1000

/** Returns the files that have their newest row first, and that the command must therefore store from their end. */
export async function backwardFilesOf(
  shell: Shell,
  source: Source,
  log: EventLogApi | undefined,
): Promise<Set<string>> {
  const { files, options } = source
  const backward = new Set<string>()
  if (options.timeField === undefined) return backward
  // An hour more or less does not change the direction.
  const anyRule = options.timeZone === undefined ? {} : ({ repeatedHour: 'earlier' } as const)
  for (const file of files) {
    if (await isPipe(file)) continue
    const direction = new TimeDirection()
    let first: InputEvent | undefined
    await preview(shell, file, source.parser.forPreview(anyRule), options, {
      add: (event) => {
        first ??= event
        direction.add(event.time!)
      },
      isDone: () => direction.steps >= stepsMax,
    })
    if (!direction.isNewestFirst) continue
    if (options.skip) throw skipError(file)
    if (!(await continuesBackwards(log, first!, options))) backward.add(file)
  }
  return backward
}

/** Throws for a file with a time that the clocks show twice, unless the options tell which instant it means. */
export async function checkRepeatedHours(
  shell: Shell,
  { files, parser: own, options }: Source,
  backward: ReadonlySet<string>,
): Promise<void> {
  const { timeZone, repeatedHour } = options
  if (timeZone === undefined || repeatedHour === 'earlier' || repeatedHour === 'later') return
  const parser = own.forPreview()
  // Defined if the order of the rows decides. `turn` ends the rows so far, which tell nothing about later ones, and its
  // argument says whether the later ones run backwards.
  const order = parser.passOrder
  for (const file of files) {
    if (await isPipe(file)) {
      order?.turn(false)
      continue
    }
    if (backward.has(file)) order?.turn(true)
    await preview(shell, file, parser, options, { title: `Checking the times of ${file}` })
    if (backward.has(file)) order?.turn(false)
  }
  order?.turn(false)
}

async function preview(
  shell: Shell,
  file: string,
  parser: EventParser,
  options: Source['options'],
  {
    title,
    add,
    isDone,
  }: { title?: string; add?: (event: InputEvent) => void; isDone?: () => boolean },
): Promise<void> {
  /** How many more rows are bad than good. */
  let badRowSurplus = 0
  // Without these options, the command will stop at the first bad row, so the preview may give up on a mostly bad file.
  const passesBadRows = options.skipBadRows === true || Boolean(options.skip)
  const passesLongLines = options.skipBadRows === true && parser.storesWholeRecords
  // `passOver` tells the parser of a row that is left out, because it counts for the order in a repeated hour.
  const onBadRow = (): void => {
    badRowSurplus++
    parser.passOver()
  }
  const readOptions = {
    ...options,
    needsJson: parser.needsJson,
    namedColumn: parser.namedColumn,
    skipsLabels: true,
    recordBytesMax: parser.storesWholeRecords ? async () => eventBytesMaxDefault : undefined,
    onBadRow,
    onLargeValue: passesLongLines ? onBadRow : undefined,
  }
  let progress: Progress | undefined
  try {
    const input = await openInput(file, shell)
    if (title !== undefined)
      progress = new Progress(shell, { title, unit: 'bytes', total: input.sizeBytes })
    for await (const records of recordsOf(input, readOptions, async () => {})) {
      for (const record of records) {
        try {
          if (passesLongLines) checkPayloadSize(record, lineBytesMax)
          const event = parser.parse(record)
          add?.(event)
          badRowSurplus--
        } catch (error) {
          if (!isReportedLater(error) || error.concernsAllRows) throw error
          badRowSurplus++
          parser.passOver(record)
        }
      }
      progress?.update(input.bytesRead)
      if ((badRowSurplus > stepsMax && !passesBadRows) || isDone?.()) break
    }
  } catch (error) {
    if (!isReportedLater(error)) throw error
  } finally {
    progress?.stop()
  }
}

/** Whether the preview may ignore the error, because the command will report it when it comes to that row. */
function isReportedLater(error: unknown): error is InputError {
  return error instanceof InputError && !(error instanceof RepeatedHourError)
}

/**
 * Whether the import resumes one that has stored this newest-first file from its top, as release 0.14 and an import
 * from a pipe do. The import must then keep that order, because it recognizes a trimmed or edited row by its position.
 * A newer version of the file begins with another row, so it does not count as such a file.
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
  for await (const event of log.read(first.topic, { from, limit: stepsMax, skipTrimmed: true })) {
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
