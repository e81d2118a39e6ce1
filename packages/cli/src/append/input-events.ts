/** Reads the events of a command's inputs, in the order in which the command appends them. */
import {
  type EventOptions,
  type EventParser,
  EventSorter,
  InputError,
  type InputEvent,
  type InputRecord,
  openInput,
  recordsOf,
} from '@goethe/input'
import { Progress } from '../output/progress.js'
import type { Shell } from '../shell.js'
import { TimeDirection } from './time-direction.js'

export interface EventSource {
  /** `-` is standard input. */
  readonly files: readonly string[]
  readonly parser: EventParser
  /** `skip` leaves out the first events, in their final order. */
  readonly options: EventOptions & { skip?: number }
}

export interface EventSink {
  /** The title of the progress bar while a file is read, such as `Importing`. Default: no bar. */
  readonly title?: string
  add(event: InputEvent, place: string): Promise<void>
  /** Called when `add` has got all that has arrived. In a pipe, the next line may take long to come. */
  onPause?(input: { isPipe: boolean }): void
  onFirstRecord?(record: InputRecord): void
  /** Gets the error of each bad row, and lets the reading continue. Default: the first one ends it. */
  readonly onBadRow?: (error: InputError) => void
}

const eventsPerUpdate = 1000

export async function readEvents(
  shell: Shell,
  source: EventSource,
  sink: EventSink,
): Promise<void> {
  try {
    if (source.options.sort) return await readSorted(shell, source, sink)
    for (const file of source.files) await readFile(shell, file, source, sink, source.options.skip)
  } catch (error) {
    // A repeated hour may be the reason why a time goes back.
    await source.parser.reportClockChanges()
    throw error
  }
}

async function readFile(
  shell: Shell,
  file: string,
  { parser, options }: EventSource,
  sink: EventSink,
  skip = 0,
): Promise<void> {
  const input = await openInput(file, shell)
  const { name, sizeBytes: total } = input
  const progress =
    sink.title === undefined
      ? undefined
      : new Progress(shell, { title: `${sink.title} ${name}`, unit: 'bytes', total })
  const onBadRow = (error: unknown): void => passBadRow(sink, error)
  const written = { ...options, needsJson: parser.needsJson, onBadRow }
  let seen = 0
  try {
    for await (const records of recordsOf(input, written, (note) => shell.notes.line(note))) {
      for (const record of records) {
        if (++seen === 1) sink.onFirstRecord?.(record)
        try {
          if (seen > skip) await sink.add(parser.parse(record), record.place)
          else if (options.repeatedHour !== undefined) parseSkipped(parser, record)
        } catch (error) {
          onBadRow(error)
        }
      }
      progress?.update(input.bytesRead)
      sink.onPause?.({ isPipe: total === undefined })
    }
  } finally {
    progress?.stop()
  }
}

/** A time in the repeated hour depends on the rows above it, also on skipped ones. Those may be bad rows. */
function parseSkipped(parser: EventParser, record: InputRecord): void {
  try {
    parser.parse(record)
  } catch (error) {
    if (!(error instanceof InputError)) throw error
  }
}

async function readSorted(shell: Shell, source: EventSource, sink: EventSink): Promise<void> {
  const { newestFirst, skip = 0 } = source.options
  const sorter = new EventSorter(undefined, { newestFirst })
  let progress: Progress | undefined
  try {
    for (const file of source.files) {
      const direction = new TimeDirection()
      const add = async (event: InputEvent, place: string): Promise<void> => {
        await sorter.add(event, place)
        direction.add(event.time!)
      }
      await readFile(shell, file, source, { ...sink, ...(sink.title && { title: 'Sorting' }), add })
      await shell.notes.lines(direction.notesOn(nameOfInput(file), newestFirst))
    }
    const title = sink.title ?? 'Appending'
    progress = new Progress(shell, { title, unit: 'events', total: sorter.count })
    let seen = 0
    for await (const { event, place } of sorter.sorted(shell.signal)) {
      if (++seen > skip) await sink.add(event, place).catch((error) => passBadRow(sink, error))
      if (seen % eventsPerUpdate === 0) progress.update(seen)
    }
  } finally {
    progress?.stop()
    await sorter.close()
  }
}

export function nameOfInput(file: string): string {
  return file === '-' ? 'standard input' : file
}

function passBadRow({ onBadRow }: EventSink, error: unknown): void {
  if (!onBadRow || !(error instanceof InputError) || error.concernsAllRows) throw error
  onBadRow(error)
}
