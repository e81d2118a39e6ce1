/** Compares each preview with the removal that follows it. */
import type { EventLogApi } from '../src/contract/api/api.js'
import type { Removal, RemovalPreview } from '../src/contract/api/preview-api.js'
import { assertEqual, assertRejects, assertRejectsWithArgumentError } from './assert.js'
import type { Subject, Suite } from './suite.js'
import { eventsOf } from './support.js'

const dayMs = 86_400_000

interface Case {
  readonly prepare: (subject: Subject) => Promise<unknown>
  readonly removal: Removal
  readonly expected: Partial<RemovalPreview>
}

/** Appends events with a size, one at a time. Each has an age in days, or else the time of its arrival. */
async function append(
  { log, clock }: Subject,
  ages: readonly (number | undefined)[],
  bytes = 10,
): Promise<void> {
  for (const days of ages) {
    const now = Number(clock.now() / 1_000_000n)
    const options = days === undefined ? {} : { time: new Date(now - days * dayMs) }
    await log.append('a', 'x'.repeat(bytes), options)
    clock.advance(100_000)
  }
}

const inOrder = (count: number): undefined[] => Array.from({ length: count })

const five = (subject: Subject): Promise<void> => append(subject, inOrder(5))

/** The events have their ages once they have been in the log for two days. */
function settled(...ages: number[]): Case['prepare'] {
  return async (subject) => {
    await append(
      subject,
      ages.map((days) => days - 2),
    )
    subject.clock.advance(2 * dayMs)
  }
}

function held(hold: true | 'bounded'): Case['prepare'] {
  return async (subject) => {
    await five(subject)
    await subject.log.cursor('a', 'audit', { hold }).seek(3)
  }
}

function failed(days: number): Case['prepare'] {
  return async (subject) => {
    await append(subject, inOrder(3))
    for await (const { event, nack } of subject.log.consumer('a', 'job', { maxAttempts: 1 })) {
      await nack({ error: 'No address' })
      if (event.sequence === 3) break
    }
    subject.clock.advance(days * dayMs)
  }
}

const month = { retention: { ageMs: 30 * dayMs } }

const cases: Record<string, Case> = {
  'a trim by sequence': { prepare: five, removal: { before: 3 }, expected: { count: 2 } },
  'a trim of all': { prepare: five, removal: { before: 'end' }, expected: { keptCount: 0 } },
  'a trim of nothing': { prepare: five, removal: { before: '-1d' }, expected: { count: 0 } },
  'a trim before a late event': {
    prepare: settled(5, 9, 3, 50),
    removal: { before: 4 },
    expected: { count: 3 },
  },
  'a trim by time among late events': {
    prepare: settled(40, 50, 3, 60),
    removal: { before: '-30d' },
    expected: { count: 2, leavesOlder: true },
  },
  'a held trim': {
    prepare: held(true),
    removal: { before: 'end' },
    expected: { count: 2, delayedCount: 3, heldBy: 'audit' },
  },
  'a trim by time with open dead letters': {
    prepare: failed(20),
    removal: { before: '-1d' },
    expected: { count: 3, deadLetterCount: 3 },
  },
  'a trim with held dead letters': {
    prepare: failed(2),
    removal: { before: '-1d' },
    expected: { count: 3, deadLetterCount: 0 },
  },
  'a count': { prepare: five, removal: { retention: { count: 2 } }, expected: { count: 3 } },
  'a size with large late events': {
    prepare: async (subject) => {
      await append(subject, inOrder(27))
      await append(subject, [90, 90, 90], 100)
    },
    removal: { retention: { bytes: 300 } },
    expected: { count: 27 },
  },
  'a size after a redaction': {
    prepare: async (subject) => {
      await five(subject)
      await subject.log.append('a', { payload: 'x'.repeat(100), tags: ['person'] })
      await five(subject)
      await subject.log.redact('a', { match: { tags: ['person'] }, reason: 'asked', keepTags: [] })
    },
    removal: { retention: { bytes: 75 } },
    expected: { count: 2 },
  },
  'a size among batches': {
    prepare: async ({ log, clock }) => {
      for (let batch = 0; batch < 3; batch++) {
        await log.append('a', Array<string>(1200).fill('xx'))
        clock.advance(100_000)
      }
    },
    removal: { retention: { bytes: 3001 } },
    expected: { delayedCount: 0 },
  },
  'a count under a bounded hold': {
    prepare: held('bounded'),
    removal: { retention: { count: 1 } },
    expected: { count: 2, delayedCount: 2, heldBy: 'audit' },
  },
  'a size under a bounded hold': {
    prepare: held('bounded'),
    removal: { retention: { bytes: 10 } },
    expected: { count: 4, heldBy: undefined },
  },
  'a count with a young key': {
    prepare: async (subject) => {
      await append(subject, inOrder(2))
      await subject.log.append('a', 'x', { idempotencyKey: 'one' })
      await five(subject)
    },
    removal: { retention: { count: 1 } },
    expected: { count: 2, delayedCount: 5, heldBy: undefined },
  },
  'an age': {
    prepare: async (subject) => {
      await five(subject)
      subject.clock.advance(31 * dayMs)
      await five(subject)
    },
    removal: month,
    expected: { count: 5, delayedCount: 0, leavesOlder: false },
  },
  'an age among late events': {
    prepare: settled(40, 50, 3, 60),
    removal: month,
    expected: { count: 2, leavesOlder: true },
  },
  'an age of a backfill that has just arrived': {
    prepare: (subject) => append(subject, [40, 50, 3]),
    removal: month,
    expected: { count: 0, delayedCount: 2, leavesOlder: false },
  },
  'a count that clears the way for an age': {
    prepare: settled(3, 50, 60, 4),
    removal: { retention: { ageMs: 30 * dayMs, count: 3 } },
    expected: { count: 3 },
  },
  'an age with open dead letters': {
    prepare: failed(31),
    removal: month,
    expected: { count: 3, deadLetterCount: 3 },
  },
}

export function removalPreviewTests({ group, test }: Suite): void {
  group('previews of removals', () => {
    for (const [title, { prepare, removal, expected }] of Object.entries(cases)) {
      const isTrim = 'before' in removal
      const needs = isTrim ? (['clock'] as const) : (['clock', 'inProcess'] as const)
      test(`${title} removes what its preview says`, { needs }, async (subject) => {
        const { log } = subject
        await prepare(subject)
        const [events, letters] = [await eventsOf(log, 'a'), await countLetters(log)]
        const preview = await log.previewRemoval('a', removal)
        assertEqual(preview, { ...preview, ...expected })
        assertEqual((await log.describe('a')).count, events.length)
        if (isTrim) assertEqual((await log.trim('a', removal)).heldBy, preview.heldBy)
        else await enforce(subject, removal)
        const keptCount = (await log.describe('a')).count
        const gone = events.slice(0, events.length - keptCount)
        const times = gone.map(({ time }) => time).sort((one, other) => +one - +other)
        assertEqual(preview, {
          ...preview,
          count: gone.length,
          keptCount,
          throughSequence: gone.length,
          earliestTime: times[0],
          latestTime: times.at(-1),
          deadLetterCount: letters - (await countLetters(log)),
        })
        assertEqual(events.filter(({ id }) => id < preview.beforeId).length, gone.length)
      })
    }

    test('a preview stores no retention, and checks its arguments', async ({ log }) => {
      const retention = { count: 1, bytes: 1000, ageMs: dayMs }
      await assertRejects('GOETHE_TOPIC_NOT_FOUND', log.previewRemoval('a', { retention }))
      await log.append('a', ['one', 'two', 'three'])
      assertEqual((await log.previewRemoval('a', { retention })).count, 2)
      assertEqual((await log.previewRemoval('a', { before: 'end' })).count, 3)
      assertEqual((await log.describe('a')).retention, null)
      await assertRejectsWithArgumentError(() => log.previewRemoval('a', {} as never))
    })
  })
}

/** A run may clear the way for the next one. */
async function enforce(subject: Subject, removal: Exclude<Removal, { before: unknown }>) {
  await subject.log.setRetention('a', removal.retention)
  await subject.inProcess.enforceRetention()
  await subject.inProcess.enforceRetention()
}

async function countLetters(log: EventLogApi): Promise<number> {
  return (await eventsOf(log, 'a/dead-letters')).length
}
