/** Pages and seeks of many kinds in the log of a shop, beside SQLite with a fitting index for each of them. */
import { existsSync } from 'node:fs'
import { mkdtemp, rename } from 'node:fs/promises'
import { join } from 'node:path'
import { measureLaps } from '../laps'
import { backgroundWork } from '../rest'
import { pseudoRandom } from '../payloads'
import type { DataSet, Run, Sample, Scenario } from '../scenario'
import { copyStore, loadIntoPageCache } from '../store-files'
import type { ShopCall, ShopStore } from '../stores/shop-stores'
import { plainContestants, timeOf } from './plain-calls'

/** Each second has so many prices in one topic, and one event for each of so many users. */
const pricesPerSecond = 90
const usersPerSecond = 10
const eventsPerUser = 20

const titles: Record<ShopCall, string> = {
  'read-129': 'read 129 events from a time',
  period: 'read one second of a topic, without a limit',
  sequence: 'read 10 events from a sequence',
  break: 'leave a loop without a limit at its first event',
  type: 'read 10 events of a rare type',
  'list-seek': 'seek in a list of 3 topics',
  list: 'read 10 events of a list of 3 topics',
  prefix: 'read 10 events of a prefix with 10 topics',
  all: 'read 10 events of all topics from a time',
  newest: 'read the newest 10 events of all topics',
}

/** Each contestant fills its store at its first use. */
const data: DataSet = { name: 'shop-reads', build: () => Promise.resolve() }

export const shopReadScenarios = atSize(100_000, '100,000')
export const largeShopReadScenarios = atSize(10_000_000, 'ten million')

function atSize(events: number, amount: string): Scenario[] {
  return Object.entries(titles).map(([call, title]) => ({
    name: `shop-${call}`,
    title: `${title}, among ${amount} events of a shop`,
    unit: 'calls/s',
    extra: true,
    data,
    contestants: plainContestants(['Goethe', 'Goethe, earlier', 'better-sqlite3'], (name, run) =>
      measure(
        name,
        run,
        run.scale.events(events) / (pricesPerSecond + usersPerSecond),
        call as ShopCall,
      ),
    ),
    goals: [],
  }))
}

function userOf(number: number, seconds: number): string {
  const users = (seconds * usersPerSecond) / eventsPerUser
  return `user-${String((number * 7919) % users).padStart(5, '0')}`
}

async function measure(name: string, run: Run, seconds: number, call: ShopCall): Promise<Sample[]> {
  const store = await openStocked(name, run, seconds)
  const random = pseudoRandom()
  let digest = 0
  const repeat = async (count: number): Promise<void> => {
    for (let left = count; left > 0; left--) {
      const second = Math.floor(random() * seconds)
      const user = Math.floor(random() * seconds)
      const users = [0, 1, 2].map((at) => userOf(user + at, seconds))
      const question = {
        timeMs: timeOf(second) + 400,
        sequence: 7 + second * pricesPerSecond,
        users,
      }
      for (const event of await store.calls[call](question))
        if (event !== undefined) digest = (Math.imul(digest, 31) + event.sequence) | 0
    }
  }
  await repeat(run.scale.events(4000))
  const samples = await measureLaps(run, 300, () => repeat(300))
  await store.close()
  return samples.map((sample) => ({ agreement: String(digest), ...sample }))
}

async function openStocked(name: string, run: Run, seconds: number): Promise<ShopStore> {
  const { openShopLog, openShopTable } = await import('../stores/shop-stores')
  const open = name === 'better-sqlite3' ? openShopTable : openShopLog
  const isEarlier = name === 'Goethe, earlier'
  const filled = join(run.data, `${isEarlier ? 'Goethe' : name} ${seconds}`)
  if (!existsSync(filled)) {
    const unfinished = await mkdtemp(filled)
    await fill(await open(unfinished), seconds)
    await rename(unfinished, filled)
  }
  // Both versions read the same bytes, but each needs its own lock.
  if (isEarlier) await copyStore(filled, run.directory)
  await loadIntoPageCache(isEarlier ? run.directory : filled)
  return isEarlier ? openShopLog(run.directory, run.earlier) : open(filled)
}

async function fill(store: ShopStore, seconds: number): Promise<void> {
  for (let second = 0; second < seconds; second++) {
    const visits = Array.from({ length: usersPerSecond }, (_, at) => ({
      topic: userOf(second * usersPerSecond + at, seconds),
      types: ['Visited'],
    }))
    const types = Array.from({ length: pricesPerSecond }, (_, at) =>
      (second * pricesPerSecond + at) % 101 === 0 ? 'Withdrawn' : 'Priced',
    )
    await store.append(timeOf(second), [...visits, { topic: 'prices', types }])
  }
  await backgroundWork()
  await store.close()
}
