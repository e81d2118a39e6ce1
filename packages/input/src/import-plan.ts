/**
 * Decides what an import does with each event: skip it because an earlier run has appended it, or
 * append it on the condition that exactly the events before it are in the log. Also checks that
 * times do not go back.
 */
import { type EventLogApi, isGoetheError } from '@goethe/core'
import { dateText } from './field-time.js'
import { type ComparisonOptions, type Difference, ImportedEvents } from './imported-events.js'
import { InputError } from './input-error.js'
import { lastIdOf } from './last-id.js'
import type { InputEvent } from './new-event.js'

const adviceOnDots =
  'Only its type, its tags or its metadata differ. Up to release 0.11, an import did not find a nested field whose name ' +
  'has dots. To continue such an import, leave out the option for that field. '

interface ImportPlanOptions extends ComparisonOptions {
  /** The topic's existing events come from an earlier run of this import. */
  resume: boolean
  /** Like `resume`, but only for the events after this id, which was the log's last one when the import began. */
  resumeAfter?: bigint | undefined
  /** The import adds to existing events from elsewhere. */
  add: boolean
  /** The events come sorted by their times. */
  sort?: boolean
  /** Gets a note about a result that the user may not intend, before the next event is appended. */
  onNote?: (note: string) => Promise<void>
  /** Returns better advice than sorting for the last event, whose time goes back. */
  adviceOnOrder?: () => string | undefined
}

interface TopicProgress {
  /** The sequence of the topic's latest event in the input so far. */
  sequence: number
  /** The events that an earlier run has appended. */
  readonly imported: ImportedEvents | undefined
}

export class ImportPlan {
  skipped = 0
  readonly #log: EventLogApi | undefined
  readonly #options: ImportPlanOptions
  readonly #topics = new Map<string, TopicProgress>()
  readonly #noted = new Set<string>()
  #lastTime: bigint | undefined

  /** Without a log, the plan is that of an import into a new one. */
  constructor(log: EventLogApi | undefined, options: ImportPlanOptions) {
    this.#log = log
    this.#options = options
  }

  /**
   * Returns the last sequence that the topic must have for the event to be appended, or undefined
   * to skip the event.
   */
  async expectationFor(event: InputEvent, where: string): Promise<number | undefined> {
    const topic = this.#topics.get(event.topic) ?? (await this.#begin(event.topic))
    const sequence = ++topic.sequence
    if (topic.imported !== undefined && sequence <= topic.imported.lastSequence) {
      await topic.imported.check(event, sequence, where)
      this.skipped++
      return undefined
    }
    // An import that continues an earlier one has had this note.
    if (event.time === undefined && this.skipped === 0) await this.#notePresent(where)
    await this.#checkTime(event, where)
    return sequence - 1
  }

  /**
   * Call this after the last event. It throws if an input that is shorter than a topic differs from it. It returns a
   * note if it could not compare any of the skipped events.
   */
  async end(): Promise<string[]> {
    let isConfirmed = false
    for (const { imported } of this.#topics.values()) {
      await imported?.checkLatest()
      isConfirmed ||= imported?.isConfirmed === true
    }
    if (isConfirmed || this.skipped === 0) return []
    return [
      'All skipped events are trimmed or redacted, so the command could not compare them. If the input is a new one, import its skipped rows with --add',
    ]
  }

  async #begin(name: string): Promise<TopicProgress> {
    const { resume, resumeAfter = resume ? 0n : undefined, add } = this.#options
    const stored = await this.#log?.describe(name).catch((error: unknown) => {
      if (isGoetheError(error, 'GOETHE_TOPIC_NOT_FOUND')) return undefined
      throw error
    })
    const imported =
      stored === undefined || resumeAfter === undefined || stored.last.id <= resumeAfter
        ? undefined
        : new ImportedEvents(this.#log!, stored, {
            ...this.#options,
            adviceOn: (difference) => this.#adviceOnOtherInput(difference),
            onDoubt: (kind, note) => this.#noteOnce(kind, note),
          })
    const sequence = (await imported?.countUpTo(resumeAfter!)) ?? stored?.last.sequence ?? 0
    if (sequence > 0 && !add) {
      const mayResume = resumeAfter === undefined && this.#topics.size === 0
      throw new InputError(`The topic ${name} already has events, up to #${sequence}`, {
        advice:
          (mayResume ? 'To continue an interrupted import, pass --resume. ' : '') +
          `To append to other events, pass --add${this.#adviceOnSort}`,
        concernsAllRows: true,
      })
    }
    const topic = { sequence, imported }
    this.#topics.set(name, topic)
    return topic
  }

  async #notePresent(where: string): Promise<void> {
    await this.#noteOnce(
      'present',
      `${where} gets the present time, as does each event without a time of its own. After that, no topic of the log ` +
        'can get an earlier time. To keep the times of the input, use a new log, and name their field with --time-field',
    )
  }

  async #noteOnce(kind: string, note: string): Promise<void> {
    if (this.#noted.has(kind)) return
    this.#noted.add(kind)
    await this.#options.onNote?.(note)
  }

  async #checkTime({ time }: InputEvent, where: string): Promise<void> {
    if (time === undefined || this.#options.allowLate) return
    const followsLog = this.#lastTime === undefined
    const previous = this.#lastTime ?? (await this.#lastTimeOfLog())
    this.#lastTime = time
    if (time >= previous) return
    const remedy = followsLog
      ? 'The log already has that later event, or had it before a trim or a deletion. Import into a new log'
      : 'Import into a new log with --sort, which orders the input by time, or with --newest-first if the input runs backwards'
    const advice =
      (followsLog && this.skipped === 0 ? undefined : this.#options.adviceOnOrder?.()) ??
      `${remedy}. Or pass --allow-late: then such events get the next free id`
    throw new InputError(
      `${where} has the time ${dateText(time)}, which is before the previous event ` +
        `(${dateText(previous)}), but ids always increase`,
      { advice },
    )
  }

  /** It proposes to add the whole input only if the log cannot have any of its rows. */
  #adviceOnOtherInput({ mayBeChanged, isNewInput, hasSamePayload }: Difference): string {
    const { resumeAfter, allowChanged, allowLate } = this.#options
    const changed =
      (hasSamePayload ? adviceOnDots : '') +
      (mayBeChanged && !allowChanged
        ? 'If it is the same input, and its source has edited imported rows but removed none, also pass --allow-changed. '
        : '')
    if (resumeAfter !== undefined) {
      return `${changed}Pass the files and the options of that import, and the id that it printed. If a trim has removed some of its events, remove the imported rows from the input, and leave out --resume-after`
    }
    // With --allow-late, old rows may follow a new one.
    const add =
      isNewInput && this.skipped === 0 && !allowLate
        ? 'To append the whole input after the existing events, pass --add instead of --resume'
        : 'Otherwise pass the options of that import, or remove all rows that the log has from the input, and import only the new ones with --add'
    return `${changed}If that import printed a --resume-after, pass it instead of --resume. ${add}${this.#adviceOnSort}`
  }

  get #adviceOnSort(): string {
    return this.#options.sort ? '. If the first attempt had no --sort, import into a new log' : ''
  }

  async #lastTimeOfLog(): Promise<bigint> {
    if (this.#log === undefined) return 0n
    // Events with the same time get consecutive nanoseconds, which must not count as a later time.
    const id = (await lastIdOf(this.#log)) - BigInt(this.skipped)
    return (id / 1_000_000n) * 1_000_000n
  }
}
