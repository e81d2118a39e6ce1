/**
 * Decides what an import does with each event: skip it because an earlier run has appended it, append it, or refuse to
 * append it a second time. An import stores nothing but its events, so the plan compares the input with the log.
 */
import { type EventLogApi, type TopicDescription, isGoetheError } from '@goethe/core'
import { type ComparisonOptions, ImportedEvents } from './imported-events.js'
import { InputError } from '../input-error.js'
import type { InputEvent } from '../events/new-event.js'
import { millisecondOf } from '../events/row-content.js'
import { refusingRepeats } from './repeated-rows.js'
import { StoredRows, lookalikeError } from './stored-rows.js'
import { refusingUnkeyed } from './unkeyed-rows.js'
import { mayBeTrimmed, resumeAdvice, trimError } from './trimmed-rows.js'

interface ImportPlanOptions extends ComparisonOptions {
  /** The log may have events from an earlier run of this import. */
  resume: boolean
  /** Like `resume`, but the import began when this id was the last one of the log. */
  resumeAfter?: bigint | undefined
  /** The existing events come from elsewhere. With `resume`, only a row that equals an event is skipped. */
  add: boolean
  /** Whether each payload is its whole row. */
  storesWholeRecords?: boolean | undefined
  /** Gets a note about a result that the user may not intend, before the next event is appended. */
  onNote?: (note: string) => Promise<void>
}

/** Takes the next row of a topic, and tells whether the log has it. */
type RowTest = (row: InputEvent, place: string) => Promise<boolean>

interface TopicProgress {
  /** The topic's last sequence after the events so far, unless others append to it. */
  sequence: number
  /** Undefined if all rows are new. */
  readonly has: RowTest | undefined
}

type Expected = number | undefined

export class ImportPlan {
  skipped = 0
  readonly #log: EventLogApi | undefined
  readonly #options: ImportPlanOptions
  readonly #topics = new Map<string, TopicProgress>()
  readonly #imported: ImportedEvents[] = []
  readonly #noted = new Set<'present' | 'doubt'>()

  /** Without a log, the plan is that of an import into a new one. */
  constructor(log: EventLogApi | undefined, options: ImportPlanOptions) {
    this.#log = log
    this.#options = options
  }

  /**
   * Returns the sequence that the topic should have before the event, or undefined to skip the event. Most events need
   * no promise, which would take longer than all else.
   */
  expectationFor(event: InputEvent, place: string): Expected | Promise<Expected> {
    const topic = this.#topics.get(event.topic)
    const needsNote = event.time === undefined && !this.#noted.has('present')
    if (topic === undefined || topic.has !== undefined || needsNote)
      return this.#compare(event, place, topic)
    return topic.sequence++
  }

  /** Call this after the last event. It throws if nothing has confirmed the last skipped rows of a topic. */
  async end(): Promise<void> {
    for (const imported of this.#imported) await imported.end()
  }

  async #compare(event: InputEvent, place: string, begun?: TopicProgress): Promise<Expected> {
    const topic = begun ?? (await this.#begin(event))
    if (await topic.has?.(event, place)) {
      this.skipped++
      // The earlier run has had this note.
      this.#noted.add('present')
      return undefined
    }
    if (event.time === undefined) {
      const note = `${place} gets the present time, as does each event without a time of its own. To keep the times of the input, name their field with --time-field`
      await this.#noteOnce('present', note)
    }
    return topic.sequence++
  }

  async #begin(first: InputEvent): Promise<TopicProgress> {
    const stored = await this.#log
      ?.describe(first.topic, { consistency: 'linearizable' })
      .catch((error: unknown) => {
        if (isGoetheError(error, 'GOETHE_TOPIC_NOT_FOUND')) return undefined
        throw error
      })
    const has = stored && (await this.#testFor(stored, first))
    const topic = { sequence: stored?.last.sequence ?? 0, has }
    this.#topics.set(first.topic, topic)
    return topic
  }

  async #testFor(stored: TopicDescription, first: InputEvent): Promise<RowTest | undefined> {
    const log = this.#log!
    const { resume, resumeAfter, add, storesWholeRecords } = this.#options
    // The log itself skips the rows whose keys it has.
    // But an earlier import may have stored the same rows without keys, which `refusingUnkeyed` notices.
    if (first.key !== undefined)
      return storesWholeRecords && !add ? refusingUnkeyed(log, stored) : undefined
    const hasTime = first.time !== undefined
    // No event of the topic comes from an earlier run of this import. Without `add`, a row that it has is still not
    // appended: a new import refuses it, and a resumed one skips it.
    if (!resume && (resumeAfter === undefined || stored.last.id <= resumeAfter)) {
      if (add) return undefined
      if (!hasTime) throw this.#usedTopicError(stored)
      if (resumeAfter === undefined) return refusingRepeats(log, stored, this.#options)
      return refusingTrimmed(stored, equalRowTest(log, stored, 0n, this.#options))
    }
    if (resume && add && hasTime) return equalRowTest(log, stored, resumeAfter ?? 0n, this.#options)
    // This test also recognizes rows without a time, and trimmed or edited ones, by their positions.
    const imported = await ImportedEvents.open(log, stored, {
      ...this.#options,
      startId: resumeAfter ?? 0n,
      onDoubt: (note) => this.#noteOnce('doubt', note),
    })
    if (imported.isOlderThanImport && !add && !hasTime) throw this.#usedTopicError(stored)
    this.#imported.push(imported)
    return (row, place) => imported.has(row, place)
  }

  #usedTopicError({ topic, last }: TopicDescription): InputError {
    const mayResume = this.#options.resumeAfter === undefined && this.#topics.size === 0
    return new InputError(
      `The topic ${topic} already has events, up to #${last.sequence}, and rows without a time cannot be told from them`,
      {
        advice:
          (mayResume ? 'To continue an interrupted import, pass --resume. ' : '') +
          'To append to other events, pass --add',
        concernsAllRows: true,
      },
    )
  }

  async #noteOnce(kind: 'present' | 'doubt', note: string): Promise<void> {
    if (this.#noted.has(kind)) return
    this.#noted.add(kind)
    await this.#options.onNote?.(note)
  }
}

function refusingTrimmed(stored: TopicDescription, has: RowTest): RowTest {
  return async (row, place) => {
    if (await has(row, place)) return true
    if (mayBeTrimmed(stored, row)) throw trimError(stored, place, resumeAdvice)
    return false
  }
}

/** Makes no guess about rows that are trimmed, expired or edited. */
function equalRowTest(
  log: EventLogApi,
  stored: TopicDescription,
  afterId: bigint,
  { allowChanged }: ComparisonOptions,
): RowTest {
  const rows = new StoredRows(log, stored, afterId)
  return async (row, place) => {
    if (row.time !== undefined) {
      const sequence = await rows.take(row, millisecondOf(row.time))
      if (sequence !== undefined) return !rows.isExpired(sequence)
      // A lookalike is an event that may be this row in another form, which a schema or another option has given it.
      const lookalike = await rows.takeLookalike(row, millisecondOf(row.time), place)
      if (lookalike !== undefined && !allowChanged) throw lookalikeError(row, place, lookalike)
      return lookalike !== undefined
    }
    throw new InputError(
      `${place} has no time, so the command cannot tell whether the log has it`,
      {
        advice:
          'Pass --resume alone, or remove the imported rows from the input and pass only --add',
        concernsAllRows: true,
      },
    )
  }
}
