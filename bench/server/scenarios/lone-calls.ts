/** Commits, seeks and pages, one call at a time, beside Redis and an earlier version. */
import { mustEqual } from '../../src/measure'
import { payloadBatches } from '../../src/payloads'
import type { Goal, Scenario } from '../../src/scenario'
import type { Caller, CallerKind } from '../lone-calls/caller'
import { type Work, firstAndLater, serverCpu } from '../lone-calls/first-and-later'
import { goetheCaller } from '../lone-calls/goethe'
import { redisCaller } from '../lone-calls/redis'

const topic = 'orders'
const events = 20_000
const users = 2000
/** The list has every 70th user. */
const listStep = 70
const list = Array.from({ length: 28 }, (_, at) => `user-${at * listStep}`)

const ours = goetheCaller('Goethe')
const earlier = goetheCaller('earlier Goethe', { isEarlier: true })
const stubs = [
  goetheCaller(ours.name, { hasStubs: true }),
  goetheCaller(earlier.name, { hasStubs: true, isEarlier: true }),
]

const commits: Work = {
  firstCalls: 1000,
  fill: fillTopic,
  call: (caller, number) => caller.commit(topic, number),
  check: async (caller, calls) =>
    mustEqual('The position', await caller.committed(topic), calls - 1),
}

const seeks: Work = {
  firstCalls: 1000,
  fill: fillTopic,
  async call(caller, number) {
    const event = scattered(number, events)
    mustEqual('The event', numberOf(await caller.seek(topic, event)), event)
  },
}

const listPages: Work = {
  firstCalls: 1000,
  async fill(caller) {
    const parts = numberedPayloads().map((payload, at) => ({
      topic: `user-${at % users}`,
      payloads: [payload],
    }))
    for (let at = 0; at < events; at += 50) await caller.append(parts.slice(at, at + 50))
  },
  async call(caller, number) {
    const from = scattered(number, events / users) * users + scattered(number, 19) * listStep
    checkPage(await caller.read(list, from, 10), from, 10, listStep)
  },
}

/** No call may be slower than in the earlier version, or cost its server more. Single runs differ by about a fifth. */
const goals: Goal[] = [
  { ours: ours.name, theirs: earlier.name, atLeast: 0.8 },
  { ours: ours.name, theirs: earlier.name, metric: serverCpu, atMost: 1.2 },
]

export const loneCallScenarios: readonly Scenario[] = [
  scenario('commit', 'a cursor commits each event', commits, [ours, earlier]),
  scenario('seek', 'a seek of an id', seeks, [ours, earlier]),
  scenario('page', 'a page of 10 events', pages(10, 1000), [ours, earlier]),
  scenario('list-page', 'a page of 10 events from 28 of 2,000 topics', listPages, [ours, earlier]),
  scenario('stub-read', '1,000 events through generated stubs', pages(1000, 20), stubs),
]

function scenario(name: string, title: string, work: Work, kinds: CallerKind[]): Scenario {
  const contestants = [...kinds, redisCaller].map((kind) => firstAndLater(kind, work))
  return { name, title, unit: 'later calls/s', extra: true, contestants, goals }
}

function pages(limit: number, firstCalls: number): Work {
  return {
    firstCalls,
    fill: fillTopic,
    async call(caller, number) {
      const from = scattered(number, events - limit)
      checkPage(await caller.read([topic], from, limit), from, limit, 1)
    },
  }
}

function checkPage(page: Uint8Array[], from: number, length: number, step: number): void {
  mustEqual('Events of the page', page.length, length)
  page.forEach((payload, at) => mustEqual('The event', numberOf(payload), from + at * step))
}

async function fillTopic(caller: Caller): Promise<void> {
  const payloads = numberedPayloads()
  for (let at = 0; at < events; at += 1000)
    await caller.append([{ topic, payloads: payloads.slice(at, at + 1000) }])
}

/** Each payload has 100 bytes, and begins with its number. */
function numberedPayloads(): Buffer[] {
  const random = payloadBatches(100).flat()
  return Array.from({ length: events }, (_, number) => {
    const payload = Buffer.from(random[number % random.length]!)
    payload.writeUInt16BE(number)
    return payload
  })
}

function numberOf(payload: Uint8Array): number {
  return payload[0]! * 256 + payload[1]!
}

/** Spreads consecutive numbers over the range from 0 up to `end`. */
function scattered(number: number, end: number): number {
  return (number * 7919) % end
}
