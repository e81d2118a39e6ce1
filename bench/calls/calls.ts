/** The calls, each for a log, for the command line and for plain tables. All three must give the same number. */
import { type BasicLogApi, type LogEvent, fold } from '@goethe/core'
import { sum } from '../src/statistics'
import { type Parcels, type Scan, dayMs, days, eventOf, insert, startMs } from './parcels'
import type { Query } from './tables'

type Answer = Promise<number | undefined>

/** Runs `goethe` with these arguments, and perhaps with a file of these rows. Resolves with its lines of JSON. */
export type Command = (line: string, rows?: readonly object[]) => Promise<Record<string, unknown>[]>

export interface Call {
  log(log: BasicLogApi): Answer
  /** It is missing if no command does this. */
  command?(goethe: Command): Answer
  tables(query: Query): Answer
}

/** Returns the call with this number. `letters` has the ids of the dead letters. */
export type Calls = (number: number, parcels: Parcels, letters: readonly bigint[]) => Call

export const writesMax = 20

const hourMs = 3_600_000
const vans = { prefix: 'van-' }
const inVans = "topic >= 'van-' and topic < 'van.'"

export const reads: Record<string, Calls> = {
  "seek 'latest'": () => ({
    log: (log) => log.seek('depot', 'latest').then(timeOf),
    command: (goethe) => goethe('seek depot latest').then(lastTime),
    tables: (query) => query(latest("topic = 'depot'")).then(first),
  }),
  "seek 'latest' by prefix": () => ({
    log: (log) => log.seek(vans, 'latest').then(timeOf),
    command: (goethe) => goethe('seek van-* latest').then(lastTime),
    tables: (query) => query(latest("topic like 'van-%'")).then(first),
  }),
  "seek 'latest' by tag": (number, parcels) => {
    const tag = parcels.parcelFor(number)
    return {
      log: (log) => log.seek('depot', 'latest', { match: { tags: [tag] } }).then(timeOf),
      command: (goethe) => goethe(`seek depot latest --tag ${tag}`).then(lastTime),
      tables: (query) => query(latest("topic = 'depot' and parcel = $1"), tag).then(first),
    }
  },
  'seek a time': (number) => {
    const time = timeFor(number)
    return {
      log: (log) => log.seek('depot', time, { nearest: 'previous' }).then(timeOf),
      command: (goethe) => goethe(`seek depot ${iso(time)} --nearest previous`).then(lastTime),
      tables: (query) => query(latest("topic = 'depot' and ms <= $1"), +time).then(first),
    }
  },
  'read 100 since a time': (number) => page('depot', "topic = 'depot'", timeFor(number)),
  'read 100 since a time by prefix': (number) => page(vans, "topic like 'van-%'", timeFor(number)),
  'fold until a time': (number, parcels) => {
    const [tag, until] = [parcels.parcelFor(number), timeFor(number)]
    const counting = { initial: () => 0, evolve: (count: number) => count + 1 }
    const text =
      "select * from events where topic = 'depot' and parcel = $1 and ms < $2 order by id"
    return {
      log: async (log) =>
        (await fold(log, 'depot', { ...counting, match: { tags: [tag] }, until })).state,
      tables: async (query) => (await query(text, tag, +until)).length,
    }
  },
  'histogram of 30 days': (number) => {
    const since = new Date(startMs + (number % (days - 30)) * dayMs)
    const until = new Date(+since + 30 * dayMs)
    const text = `select count(*) as count from events
      where topic = 'depot' and ms >= $1 and ms < $2 group by ms / ${dayMs}`
    const line = `histogram depot --interval 1d --since ${iso(since)} --until ${iso(until)}`
    return {
      log: (log) => log.histogram('depot', { since, until, interval: '1d' }).then(total('count')),
      command: (goethe) => goethe(line).then(total('count')),
      tables: (query) => query(text, +since, +until).then(total('count')),
    }
  },
  describe: () => {
    const of = (value: string): string => `(select ${value} from events where topic = 'depot')`
    const text = `select ${of('max(ms)')} as latest, ${of('min(ms)')} as earliest, ${of('count(*)')} as count`
    return {
      log: async (log) => (await log.describe('depot')).latestTime?.getTime(),
      command: async (goethe) =>
        Date.parse(String((await goethe('describe depot'))[0]!.latestTime)),
      tables: (query) => query(text).then(first),
    }
  },
  topics: () => ({
    log: async (log) => (await log.topics(vans)).length,
    command: async (goethe) => (await goethe('topics --prefix van-')).length,
    tables: async (query) =>
      (await query(`select distinct topic from events where ${inVans}`)).length,
  }),
  'cursors of prefixes': () => {
    const text = `select (select count(*) from events
      where topic >= prefix and topic < prefix || '~' and id > position) as lag from cursors`
    return {
      log: (log) => log.cursors().then(total('lag')),
      command: (goethe) => goethe('cursors').then(total('lag')),
      tables: (query) => query(text).then(total('lag')),
    }
  },
  'preview a trim': (number) => {
    const before = timeFor(number)
    return {
      log: async (log) => (await log.previewRemoval('depot', { before })).count,
      command: (goethe) =>
        goethe(`trim depot --before ${iso(before)} --dry-run`).then(total('wouldRemove')),
      tables: (query) =>
        query(`select count(*) from events where ${trimmed}`, 'depot', +before).then(first),
    }
  },
  'preview a retention': (number) => {
    const count = 100 + number
    const text = `select count(*), min(ms), max(ms) from events where topic = 'depot'
      and id <= (select id from events where topic = 'depot' order by id desc limit 1 offset $1)`
    return {
      async log(log) {
        const preview = await log.previewRemoval('depot', { retention: { count } })
        return preview.count + preview.delayedCount
      },
      tables: (query) => query(text, count).then(first),
    }
  },
}

/** No answer depends on how many calls of another kind came before. */
export const writes: Record<string, Calls> = {
  'append with a time and a key': (number, parcels) => append(parcels.newScans(number, 1)),
  'append 100, half of them repeated': (number, parcels) =>
    append(parcels.newScans(writesMax + 50 * number, 100)),
  'discard 50 dead letters': (number, _, letters) => {
    const text = `update letters set outcome = 'discarded'
      where id >= $1 and id < $1 + 50 and outcome is null returning 1`
    return {
      log: (log) => log.discardDeadLetters('mails', letters.slice(50 * number, 50 * number + 50)),
      command: (goethe) =>
        goethe('dead-letters mails --discard-all --limit 50 --yes').then(total('count')),
      tables: async (query) => (await query(text, 50 * number)).length,
    }
  },
  'redact a day': (number) => {
    const since = timeFor(number)
    const until = new Date(+since + dayMs)
    const text = `update events set data = null, parcel = null
      where topic = 'depot' and ms >= $1 and ms < $2 and data is not null returning 1`
    const line = `redact depot --since ${iso(since)} --until ${iso(until)} --reason test --keep-no-tags --yes`
    return {
      log: async (log) =>
        (await log.redact('depot', { since, until, reason: 'test', keepTags: [] })).count,
      command: (goethe) => goethe(line).then(total('count')),
      tables: async (query) => (await query(text, +since, +until)).length,
    }
  },
  'trim a van by time': (number) => {
    const [topic, before] = [`van-${number}`, timeFor(number)]
    return {
      log: async (log) => (await log.trim(topic, { before })).count,
      command: (goethe) =>
        goethe(`trim ${topic} --before ${iso(before)} --yes`).then(total('count')),
      tables: async (query) =>
        (await query(`delete from events where ${trimmed} returning 1`, topic, +before)).length,
    }
  },
}

/** A trim ends at the first event that is not older. */
const trimmed = 'topic = $1 and id < (select min(id) from events where topic = $1 and ms >= $2)'

function page(topics: string | typeof vans, condition: string, since: Date): Call {
  const name = typeof topics === 'string' ? topics : `${topics.prefix}*`
  const text = `select ms, id, topic, parcel, data from events where ${condition} and ms >= $1 order by ms limit 100`
  return {
    log: async (log) => timeOf((await log.read(topics, { since, limit: 100 }).toArray()).at(-1)),
    command: (goethe) => goethe(`read ${name} --since ${iso(since)} --limit 100`).then(lastTime),
    tables: async (query) => first((await query(text, +since)).slice(-1)),
  }
}

function append(scans: readonly Scan[]): Call {
  const rows = scans.map(({ key, timeMs, parcel }) => ({ key, time: new Date(timeMs), parcel }))
  const line = 'import --topic depot --key-field key --time-field time --tag-field parcel'
  return {
    log: async (log) => (await log.append('depot', scans.map(eventOf))).count,
    command: (goethe) => goethe(line, rows).then(total('count')),
    tables: (query) => insert(query, scans),
  }
}

/** The hours are far apart, and none comes twice in 2,000 calls. */
function timeFor(number: number): Date {
  return new Date(startMs + ((1000 + number * 997) % (24 * (days - 15))) * hourMs + dayMs)
}

function latest(condition: string): string {
  return `select ms, id, topic, parcel, data from events where ${condition} order by ms desc limit 1`
}

const iso = (time: Date): string => time.toISOString()
const timeOf = (event: LogEvent | undefined): number | undefined => event?.time.getTime()
const first = ([row]: readonly object[]): number | undefined => row && Number(Object.values(row)[0])
const lastTime = (lines: readonly Record<string, unknown>[]): number =>
  Date.parse(String(lines.at(-1)?.time))

function total<Field extends string>(
  field: Field,
): (rows: readonly Record<Field, unknown>[]) => number {
  return (rows) => sum(rows.map((row) => Number(row[field])))
}
