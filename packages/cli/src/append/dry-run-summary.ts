/** Describes the events that a dry run would have appended. */
import { dateOf } from '@goethe/core/internal/basics'
import { plural } from '@goethe/core/internal/text'
import type { InputEvent } from '@goethe/input'
import { escapeControls, payloadFields, showPayload } from '../output/payload.js'

const shownEventsMax = 5
const shownCharactersMax = 300

export class DryRunSummary {
  /** How many rows would stop the command. */
  badRows = 0
  /** How many rows --skip-bad-rows would leave out. Undefined without that option. */
  leftOut: number | undefined
  /** How many events an earlier run has imported. */
  skipped = 0
  /** How many of the added events the log would refuse. */
  refused = 0
  /** True if the log may have the keys of further events. Only a real append would tell how many. */
  mayHaveKeys = false
  #count = 0
  readonly #topics = new Set<string>()
  readonly #first: InputEvent[] = []
  #earliest: bigint | undefined
  #latest: bigint | undefined

  add(event: InputEvent): void {
    const { topic, time } = event
    if (++this.#count <= shownEventsMax) this.#first.push(event)
    this.#topics.add(topic)
    if (time === undefined) return
    if (time <= (this.#earliest ?? time)) this.#earliest = time
    if (time >= (this.#latest ?? time)) this.#latest = time
  }

  /** The summary as JSON fields for programs. */
  get fields(): object {
    const { badRows, leftOut, skipped } = this
    return {
      dryRun: true,
      count: this.#count - this.refused,
      ...(this.mayHaveKeys && { countIsUpperBound: true }),
      topics: this.#topics.size,
      earliest: timeText(this.#earliest),
      latest: timeText(this.#latest),
      badRows,
      leftOut,
      skipped,
      firstEvents: this.#first.map(fieldsOf),
    }
  }

  /** The summary as text for people. */
  get lines(): string[] {
    const period = `, from ${timeText(this.#earliest)} to ${timeText(this.#latest)}`
    return [
      ...this.#first.map(lineOf),
      `The command would append ${this.mayHaveKeys ? 'at most ' : ''}${plural(this.#count - this.refused, 'event')} to ${plural(this.#topics.size, 'topic')}` +
        (this.#earliest === undefined ? '' : period),
      this.skipped > 0 && `It would skip ${plural(this.skipped, 'event')} that the log already has`,
      this.mayHaveKeys && 'It would skip each event whose key its topic has',
      !!this.leftOut && `It would leave out ${plural(this.leftOut, 'bad row')}`,
      'This was a dry run, so nothing is stored',
    ].filter((line) => line !== false)
  }
}

function fieldsOf({ topic, time, key, attributes, payload }: InputEvent): object {
  const { type, tags, metadata } = attributes ?? {}
  return {
    topic,
    time: timeText(time),
    key,
    type,
    tags,
    metadata,
    ...payloadFields(payload, 'auto'),
  }
}

function lineOf({ topic, time, key, attributes, payload }: InputEvent): string {
  const { type, tags = [], metadataJson } = attributes ?? {}
  const text = showPayload(payload, 'auto')
  const parts = [
    timeText(time),
    topic,
    type,
    tags.length > 0 && `[${tags.join(', ')}]`,
    text.length > shownCharactersMax ? `${text.slice(0, shownCharactersMax)}…` : text,
    metadataJson && `metadata ${metadataJson}`,
    key && `key ${key}`,
  ]
  return escapeControls(parts.filter(Boolean).join(' '))
}

function timeText(time: bigint | undefined): string | undefined {
  return time === undefined ? undefined : dateOf(time).toISOString()
}
