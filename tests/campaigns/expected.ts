/** What a log has acknowledged, and the comparison of its answers with that. */
import assert from 'node:assert/strict'
import type { EventLog, LogEvent } from '@goethe/core'

export interface ExpectedEvent {
  readonly topic: string
  readonly sequence: number
  /** Undefined if its append has failed. */
  id: bigint | undefined
  readonly type: string
  readonly tag: string
  readonly payload: Uint8Array
  /** 'maybe' while a call is in progress, and after it has failed. */
  isThere: boolean | 'maybe'
  isRedacted: boolean | 'maybe'
}

export interface Expected {
  /** In the order of their appends. */
  readonly events: ExpectedEvent[]
  /** For each topic, the sequences at which its cursor may stand. */
  readonly cursors: Map<string, (number | undefined)[]>
}

const ownTags = ['user:1', 'user:2', 'user:3']
const sharedTags = ['order:1', 'order:2', 'order:3', 'order:4', 'order:5', 'order:6']

/** A load takes another path if no other topic has its tag. */
export const tagsOf = (topic: string): string[] => (topic.startsWith('a') ? ownTags : sharedTags)

export const consumer = 'billing'

export const nameOf = ({ topic, sequence }: { topic: string; sequence: number }): string =>
  `${topic} ${sequence}`

export function copyOf({ events, cursors }: Expected): Expected {
  return { events: events.map((event) => ({ ...event })), cursors: new Map(cursors) }
}

/** Checks of what a log answers. Each throws if its answer is wrong, or rejects as the log does. */
export function questions(log: EventLog, { events, cursors }: Expected): (() => Promise<void>)[] {
  const topics = [
    ...new Set(events.filter(({ isThere }) => isThere === true).map(({ topic }) => topic)),
  ]
  const tagged = (tag: string): ExpectedEvent[] =>
    events
      .filter((event) => event.tag === tag && event.isRedacted !== true)
      .map((event) => (event.isRedacted && event.isThere ? { ...event, isThere: 'maybe' } : event))
  return [
    // These come first, because a load takes other paths if the log knows nothing of its topic yet.
    ...topics.map((topic) => async () => {
      const found = await log.read(topic).toArray()
      compare(found, ofTopic(events, topic))
      assert.equal((await log.describe(topic)).count, found.length, `the count of ${topic}`)
      const position = await log.cursor(topic, consumer).position()
      assert.ok(
        (cursors.get(topic) ?? [undefined]).includes(position?.sequence || undefined),
        `the cursor of ${topic}`,
      )
    }),
    ...topics.flatMap((topic) =>
      tagsOf(topic)
        .slice(0, 3)
        .map(
          (tag) => async () =>
            compare(
              await log.read(topic, { match: { tags: [tag] } }).toArray(),
              ofTopic(tagged(tag), topic),
            ),
        ),
    ),
    async () => compare(await log.read('*').toArray(), events),
    ...Array.from(new Set(events.map(({ type }) => type)), (type) => async () => {
      const found = await log.read('*', { match: { types: [type] } }).toArray()
      compare(
        found,
        events.filter((event) => event.type === type),
      )
    }).slice(0, 2),
    ...[...ownTags, ...sharedTags].map(
      (tag) => async () =>
        compare(await log.read('*', { match: { tags: [tag] } }).toArray(), tagged(tag)),
    ),
  ]
}

function ofTopic(events: readonly ExpectedEvent[], topic: string): ExpectedEvent[] {
  return events.filter((event) => event.topic === topic)
}

function compare(found: readonly LogEvent[], expected: readonly ExpectedEvent[]): void {
  let at = 0
  for (const event of expected) {
    const next = found[at]
    if (next === undefined || nameOf(next) !== nameOf(event)) {
      assert.ok(event.isThere !== true, `${nameOf(event)} is lost`)
      continue
    }
    assert.ok(event.isThere !== false, `${nameOf(event)} is back`)
    compareOne(next, event)
    at++
  }
  assert.equal(at, found.length, 'the log has other events')
}

export function compareOne(found: LogEvent, event: ExpectedEvent): void {
  const isRedacted = found.redacted !== undefined
  assert.ok(event.isRedacted !== !isRedacted, `the redaction of ${nameOf(event)} is wrong`)
  const isSame =
    isRedacted ||
    (Buffer.compare(found.payload, event.payload) === 0 && found.tags.join() === event.tag)
  assert.ok(
    isSame && found.id === (event.id ?? found.id) && found.type === event.type,
    `${nameOf(event)} has changed`,
  )
}
