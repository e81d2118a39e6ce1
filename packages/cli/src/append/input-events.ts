/**
 * Reads the events of the inputs of `append` and `import`, in the order in which the command appends them. A bad row is
 * one that cannot become an event, and a `place` names a row in messages, as in `Line 3 of events.ndjson`. The repeated
 * hour is the one that local clocks show twice when summer time ends. Only the order of the rows may tell which of its
 * two passes a row belongs to, so such a row is held back until a later one settles that.
 */
import type { EventLogApi } from '@goethe/core'
import { eventBytesMaxDefault } from '@goethe/core/internal/basics'
import {
  type BadRow,
  type EventOptions,
  type EventParser,
  EventSorter,
  InputError,
  type InputEvent,
  type InputRecord,
  RefusedRowError,
  RepeatedHourError,
  openInput,
  recordsOf,
} from '@goethe/input'
import { Progress } from '../output/progress.js'
import type { Shell } from '../shell.js'
import { backwardFilesOf, checkRepeatedHours } from './file-preview.js'
import { type LeftOutRows, checkLeftOut } from './left-out-rows.js'
import { checkPayloadSize } from './refused-rows.js'
import { joinedRowsAdvice, largeValueAdvice, skipAdvice, withAdvice } from './row-advice.js'
import { TimeDirection } from './time-direction.js'
import { eventBytesMaxOf } from './whole-payload.js'

export interface EventSource {
  /** `-` is standard input. */
  readonly files: readonly string[]
  readonly parser: EventParser
  /**
   * `skip` (--skip) leaves out the first events, in their final order. `leftOut` (--left-out) is the number of bad rows
   * among the skipped ones. If it is given, `skip` counts only good rows, because an edit of a bad row can change
   * whether it is a record at all.
   */
  readonly options: EventOptions & { skip?: number; leftOut?: number }
}

export interface EventSink {
  /** The title of the progress bar while a file is read, such as `Importing`. Default: no bar. */
  readonly title?: string
  /** Returns a promise only if the next event must wait. */
  add(event: InputEvent, place: string): Promise<void> | undefined
  /**
   * Called when `add` has got all the input that has arrived so far. In a pipe, the next line may take long to come.
   */
  onPause?(input: { isPipe: boolean }): void
  onFirstRecord?(record: InputRecord): void
  /** Called before a file with its newest row first is sorted, although no option asks for that. */
  onNewestFirst?(): void
  /** The log that limits the size of events. A dry run may have none. */
  readonly log: EventLogApi | undefined
  /** With --skip-bad-rows, it gets the rows that are left out. */
  readonly leftOut: LeftOutRows | undefined
  /** Called for each bad row that `skip` counts as an event. */
  readonly onSkippedBadRow?: () => void
  /**
   * Gets the error of each other bad row, and lets the reading continue. Default: the first one ends it.
   * `isSkippable` is true if --skip-bad-rows would leave the row out.
   */
  readonly onBadRow?: (error: InputError, isSkippable: boolean) => void
}

interface Reading extends EventSource {
  /** Whether the files so far have had a record. */
  hasRecords: boolean
  /** The rows of a repeated hour that are held back until a later row confirms their times. */
  readonly waiting: { event: InputEvent; place: string }[]
  /** The limit of the log, once a file has needed it. */
  eventBytesMax?: Promise<number> | undefined
}

const eventsPerUpdate = 1000

export async function readEvents(
  shell: Shell,
  source: EventSource,
  sink: EventSink,
): Promise<void> {
  try {
    const { files, options } = source
    const reading = { ...source, hasRecords: false, waiting: [] }
    if (options.sort) await readSorted(shell, reading, sink)
    else {
      const backward = await backwardFilesOf(shell, source, sink.log)
      await checkRepeatedHours(shell, source, backward)
      for (const file of files) {
        if (backward.has(file)) await readBackwards(shell, file, reading, sink)
        else await readFile(shell, file, reading, sink, options.skip)
      }
      await endRowSeries(reading, sink, false)
    }
    sink.leftOut?.end()
  } catch (error) {
    // A repeated hour may be the reason why a time goes back.
    await source.parser.reportClockChanges()
    throw error
  } finally {
    await shell.notes.lines(sink.leftOut?.summary ?? [])
  }
}

async function readFile(
  shell: Shell,
  file: string,
  reading: Reading,
  sink: EventSink,
  skip = 0,
): Promise<void> {
  const { parser, options, waiting } = reading
  const input = await openInput(file, shell)
  const { name, sizeBytes: total } = input
  const progress =
    sink.title === undefined
      ? undefined
      : new Progress(shell, { title: `${sink.title} ${name}`, unit: 'bytes', total })
  const { log, leftOut } = sink
  let seen = 0
  let skipped = 0
  const direction = new TimeDirection()
  let announced: unknown
  // If the command continues after a bad row, a line that is too long must not end the reading either. So `recordsOf`
  // yields it, and `eventOf` refuses it without parsing it.
  const continuesAfterBadRow = parser.storesWholeRecords && (leftOut ?? sink.onBadRow) !== undefined
  const limitOf = async (): Promise<number> =>
    await ((reading.eventBytesMax ??= log && eventBytesMaxOf(log)) ?? eventBytesMaxDefault)
  const payloadBytesMax = continuesAfterBadRow
    ? Math.max(await limitOf(), eventBytesMaxDefault)
    : Infinity
  // A skipped record may have any size.
  const recordBytesMax = async (): Promise<number> => (skipped < skip ? Infinity : await limitOf())
  const onLargeValue = (error: InputError): void =>
    passBadRow(sink, leftOut ? withAdvice(error, largeValueAdvice) : error)
  const readOptions = {
    ...options,
    needsJson: parser.needsJson,
    namedColumn: parser.namedColumn,
    // A row of units below the header is an error, unless the command would not store it anyway.
    skipsLabels: skip > 0 || (leftOut !== undefined && options.timeField !== undefined),
    followsRecords: reading.hasRecords,
    recordBytesMax: parser.storesWholeRecords ? recordBytesMax : undefined,
    onLargeValue: continuesAfterBadRow ? onLargeValue : undefined,
    onBadRow: (error: InputError, row: BadRow) => {
      passUnreadableRow(sink, error, row)
      // The parser must hear of each bad row, because it tells the two passes of a repeated hour apart by the order.
      parser.passOver()
    },
  }
  const trackDirection = (event: InputEvent | undefined): void => {
    if (event?.time !== undefined) direction.add(event.time)
  }
  const eventOf = (record: InputRecord): InputEvent | undefined => {
    try {
      checkPayloadSize(record, payloadBytesMax)
      const event = parser.parse(record)
      leftOut?.check(event, record.place)
      trackDirection(event)
      return event
    } catch (error) {
      passUnreadableRow(sink, error, record)
      parser.passOver(record)
      return undefined
    }
  }
  const skipRecord = (record: InputRecord): void => {
    // The count and the file of bad rows cover the whole input.
    if (leftOut && eventOf(record) === undefined) {
      if (options.leftOut !== undefined) return
      sink.onSkippedBadRow?.()
    }
    if (!leftOut && options.timeZone !== undefined) trackDirection(parseSkipped(parser, record))
    if (++skipped === skip) checkLeftOut(options.leftOut, leftOut)
  }
  try {
    for await (const records of recordsOf(input, readOptions, (note) => shell.notes.line(note))) {
      for (const record of records) {
        if (++seen === 1) sink.onFirstRecord?.(record)
        if (skipped < skip) {
          skipRecord(record)
          continue
        }
        const event = eventOf(record)
        if (parser.passOrder?.awaitsOrder) {
          if (event !== undefined) waiting.push({ event, place: record.place })
          continue
        }
        if (waiting.length > 0) await passWaiting(reading, sink)
        if (event === undefined) continue
        try {
          const adding = sink.add(event, record.place)
          if (adding !== undefined) await adding
        } catch (error) {
          passBadRow(sink, error)
        }
      }
      progress?.update(input.bytesRead)
      sink.onPause?.({ isPipe: total === undefined })
      const [held] = waiting
      if (total === undefined && held !== undefined && held !== announced) {
        announced = held
        await shell.notes.line(
          `${held.place} waits for a later row that shows the order of the repeated hour`,
        )
      }
    }
    reading.hasRecords ||= seen > 0
    if (skipped < skip) checkLeftOut(options.leftOut, leftOut)
  } finally {
    progress?.stop()
  }
  await shell.notes.lines(direction.notesOn(nameOfInput(file), options))
}

async function readBackwards(
  shell: Shell,
  file: string,
  reading: Reading,
  sink: EventSink,
): Promise<void> {
  await shell.notes.line(`${file} has its newest row first, so the command begins at its end`)
  sink.onNewestFirst?.()
  const options = { ...reading.options, sort: true, newestFirst: true }
  await endRowSeries(reading, sink, true)
  await readSorted(shell, { ...reading, files: [file], options }, sink)
  reading.hasRecords = true
}

/**
 * Tells the parser that the following rows say nothing about the repeated hours of the rows so far, and whether they
 * come newest first. Then it passes the rows that were held back to the sink.
 */
async function endRowSeries(
  reading: Reading,
  sink: EventSink,
  newestFirst: boolean,
): Promise<void> {
  reading.parser.passOrder?.turn(newestFirst)
  await passWaiting(reading, sink)
}

async function passWaiting({ waiting }: Reading, sink: EventSink): Promise<void> {
  for (const { event, place } of waiting.splice(0)) await passEvent(sink, event, place)
}

/** A time in the repeated hour depends on the rows above it, also on skipped ones. Those may be bad rows. */
function parseSkipped(parser: EventParser, record: InputRecord): InputEvent | undefined {
  try {
    return parser.parse(record)
  } catch (error) {
    if (!(error instanceof InputError)) throw error
    if (isOfOneRow(error)) parser.passOver(record)
    return undefined
  }
}

async function readSorted(shell: Shell, source: Reading, sink: EventSink): Promise<void> {
  const { newestFirst, skip = 0 } = source.options
  const sorter = new EventSorter(undefined, { newestFirst })
  let progress: Progress | undefined
  const sorting: EventSink = {
    ...sink,
    ...(sink.title && { title: 'Sorting' }),
    add: (event, place) => sorter.add(event, place),
  }
  try {
    for (const file of source.files) await readFile(shell, file, source, sorting)
    await endRowSeries(source, sorting, false)
    checkLeftOut(source.options.leftOut, sink.leftOut)
    const title = sink.title ?? 'Appending'
    progress = new Progress(shell, { title, unit: 'events', total: sorter.count })
    let seen = 0
    for await (const { event, place } of sorter.sorted(shell.signal)) {
      if (++seen > skip) await passEvent(sink, event, place)
      if (seen % eventsPerUpdate === 0) progress.update(seen)
    }
  } finally {
    progress?.stop()
    await sorter.close()
  }
}

async function passEvent(sink: EventSink, event: InputEvent, place: string): Promise<void> {
  try {
    await sink.add(event, place)
  } catch (error) {
    passBadRow(sink, error)
  }
}

export function nameOfInput(file: string): string {
  return file === '-' ? 'standard input' : file
}

/** Takes the error of a row that cannot become an event. */
function passUnreadableRow(sink: EventSink, error: unknown, bad: BadRow): void {
  if (!isOfOneRow(error)) throw error
  const { leftOut, onBadRow } = sink
  // A stray quotation mark may have joined several rows into this one, so leaving it out could lose good ones.
  if (bad.row?.mayJoinRows) passBadRow(sink, leftOut ? withAdvice(error, joinedRowsAdvice) : error)
  else if (leftOut) leftOut.add(error, bad)
  else if (onBadRow) onBadRow(error, true)
  else throw withAdvice(error, skipAdvice)
}

/** Takes the error of a row that --skip-bad-rows does not leave out. */
function passBadRow({ onBadRow }: EventSink, error: unknown): void {
  if (!onBadRow || !isOfOneRow(error)) throw error
  onBadRow(error, false)
}

function isOfOneRow(error: unknown): error is InputError {
  if (error instanceof RepeatedHourError) return false
  // The log refuses a row only after later ones were read.
  return (
    error instanceof InputError && !error.concernsAllRows && !(error instanceof RefusedRowError)
  )
}
