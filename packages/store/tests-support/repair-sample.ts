/** A small log with everything that a repair must keep or must not bring back, and ways to look at it. */
import { readFileSync, readdirSync, statSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { EventLog, type LogEvent } from '@goethe/core'
import { manualClock } from '@goethe/core/testing'
import { ClassicLevel } from 'classic-level'
import { copyRunning } from '../../core/tests-support/copy-running.js'
import { pick, randomOf } from '../../core/conformance/random.js'
import { SegmentLevel } from '../src/index.js'
import { smallSegments } from './small-segments.js'

export type StoreKind = 'segments' | 'ClassicLevel'

export function databaseAt(
  directory: string,
  kind: StoreKind,
  segmentBytes = 1024 * 1024,
): ClassicLevel {
  if (kind === 'ClassicLevel') return new ClassicLevel(directory, { compression: false })
  return new SegmentLevel(directory, { ...smallSegments, segmentBytes }) as unknown as ClassicLevel
}

/** Writes the log to `closed`, and to `crashed` as a killed process leaves it. */
export async function writeSample(folder: string, kind: StoreKind, seed: number): Promise<void> {
  const random = randomOf(seed)
  const clock = manualClock()
  const directory = join(folder, 'closed')
  let sequence = 0
  const append = async (log: EventLog, topics: readonly string[]): Promise<void> => {
    for (let count = 0; count < 40; count++) {
      const topic = pick(random, topics)
      const events = Array.from({ length: pick(random, [1, 1, 4]) }, () => ({
        type: 'Noted',
        tags: [`user:${pick(random, [1, 2, 3])}`],
        data: String(random()).repeat(pick(random, [1, 1, 40])),
      }))
      const producer = topic === 'orders' ? { id: 'till', sequence: ++sequence } : undefined
      await log.append(topic, events, { producer })
      // Without a step, the ids of the topics follow each other without any room.
      if (random() < 0.2) clock.set(clock.now() + 1_000_000_000_000n)
    }
  }
  for (const round of [1, 2, 3]) {
    const database = databaseAt(directory, kind, round < 3 ? 8192 : undefined)
    await using log = await EventLog.open(database, { clock, durability: 'os' })
    await append(log, ['orders', 'clicks', 'people', ...(round < 3 ? ['drafts'] : [])])
    await database.put(`!app!${round}`, 'kept')
    await database.put('!app!zeros', '\0\0')
    await log.cursor('orders', 'billing').commit((await log.read('orders').toArray()).at(-2)!)
    if (round === 1) {
      await log.setRetention('orders', { count: 100_000 })
      await database.put('!meta!later', '011bdf05a5', { valueEncoding: 'hex' })
    } else if (round === 2) {
      await database.del('!app!1')
      await log.trim('clicks', { before: (await log.read('clicks').toArray()).at(-5)!.id })
      if (seed % 2 === 0) continue
      await log.redact('people', { match: { tags: ['user:1'] }, reason: 'asked', keepTags: [] })
      await log.deleteTopic('drafts')
    } else copyRunning(directory, join(folder, 'crashed'))
  }
}

export function filesIn(directory: string): string[] {
  const names = readdirSync(directory, { recursive: true }) as string[]
  return names.filter((name) => statSync(join(directory, name)).isFile()).sort()
}

/** Overwrites the last occurrence of a text in each file whose name matches. */
export function spoil(directory: string, names: RegExp, text: string): void {
  let count = 0
  for (const name of filesIn(directory).filter((one) => names.test(one))) {
    const bytes = readFileSync(join(directory, name))
    const at = bytes.lastIndexOf(text)
    if (at < 0) continue
    writeFileSync(join(directory, name), bytes.fill('?', at, at + text.length))
    count++
  }
  if (count === 0) throw new Error(`No file has '${text}'`)
}

export function isStandIn({ metadata }: Pick<LogEvent, 'metadata'>): boolean {
  return (metadata?.['redacted'] as { lost?: boolean } | undefined)?.lost === true
}

/** What a user sees of a log, and its records as they are stored. */
export async function contentOf(directory: string, kind: StoreKind) {
  const database = databaseAt(directory, kind)
  await using log = await EventLog.open(database, { readOnly: true })
  const problems = []
  for await (const step of log.verify()) if (step.type === 'problem') problems.push(step)
  const entries = await database.iterator({ valueEncoding: 'hex' }).all()
  const topics = []
  for (const topic of await log.topics()) {
    const { retention, createdAt, count } = await log.describe(topic)
    topics.push({ topic, retention, createdAt, count })
  }
  const tagged = await log.read({ prefix: '' }, { match: { tags: ['user:2'] } }).toArray()
  return {
    problems,
    topics,
    events: (await log.read({ prefix: '' }).toArray()).map((event) => ({
      metadata: undefined,
      ...event.toJSON(),
    })),
    tagged: tagged.map(({ id }) => String(id)),
    records: entries.filter(([key]) =>
      /^!(app|cursors|producers)!|^!meta!(later|log|format)$/.test(key),
    ),
  }
}
