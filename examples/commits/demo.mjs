// Loads real events into a log on LevelDB, and shows how to query it.
//
//     npm run demo                                        116,196 commits of 30 projects
//     npm run demo -- events.ndjson.gz                    your own CloudEvents, one JSON document a line
//     npm run demo -- events.ndjson.gz --data directory   the same, with the log in that directory
import { mkdir } from 'node:fs/promises'
import { basename, relative } from 'node:path'
import { fileURLToPath } from 'node:url'
import { parseArgs } from 'node:util'
import { EventLog, GoetheError } from 'goethe/core'
import { ClassicLevel } from 'classic-level'
import { count, heading, printBars, printTable } from './draw.mjs'
import { importEvents } from './import-events.mjs'
import { sourceEvents } from './source.mjs'

/** @import { LogEvent } from 'goethe/core' */

const consumer = 'demo'

try {
  await main()
} catch (error) {
  console.error(`\n${explain(error)}`)
  process.exitCode = 1
}

async function main() {
  const { values, positionals } = parseArgs({
    options: { data: { type: 'string' } },
    allowPositionals: true,
  })
  const [path] = positionals
  const directory = values.data ?? directoryFor(path)
  await mkdir(directory, { recursive: true })

  // LevelDB collects this much in memory before it writes a file. A log with several topics needs
  // more than the default of 4 MiB.
  const database = new ClassicLevel(directory, { writeBufferSize: 64 * 1024 * 1024 })
  const log = await EventLog.open(database)
  try {
    await load(log, path)
    await show(log)
    console.log(`\nThe log is in ${relative(process.cwd(), directory) || '.'}`)
    console.log('Run it again: it imports nothing twice, and the cursor continues')
  } finally {
    await log.close()
  }
}

/** @param {string | undefined} path */
function directoryFor(path) {
  const name = basename(path ?? 'commits', '.gz').replace(/\.ndjson$/, '')
  return fileURLToPath(new URL(`data/${name}`, import.meta.url))
}

/**
 * @param {EventLog} log
 * @param {string | undefined} path
 */
async function load(log, path) {
  heading('Import')
  const start = performance.now()
  const { imported, skipped } = await importEvents(log, sourceEvents(path), (done) => {
    if (process.stdout.isTTY) process.stdout.write(`\r  ${count(done)} events`)
  })
  if (process.stdout.isTTY) process.stdout.write('\r\u001b[K')
  if (skipped > 0) console.log(`  ${count(skipped)} events were already in the log`)
  if (imported > 0) {
    console.log(`  ${count(imported)} events appended ${rate(imported, start)}`)
    const { commits, durability } = log.status()
    console.log(
      `  in ${count(commits)} commits, each on disk before it was acknowledged (${durability})`,
    )
  }
}

/** @param {EventLog} log */
async function show(log) {
  const topics = await Promise.all((await log.topics()).map((topic) => log.describe(topic)))
  if (topics.length === 0) {
    console.log('  The file contains no events')
    return
  }
  heading(`Topics (${topics.length})`)
  printTable(topics.map(({ topic, count: value }) => ({ name: topic, value })))

  // Shows fastify/fastify from the included file, or the largest topic of another file.
  const largest = topics.reduce((most, topic) => (topic.count > most.count ? topic : most))
  const chosen = topics.find(({ topic }) => topic === 'fastify/fastify') ?? largest
  const since =
    chosen.topic === 'fastify/fastify'
      ? new Date('2019-05-03')
      : (chosen.latestTime ?? chosen.last.time)
  const day = since.toISOString().slice(0, 10)
  heading(`The first events at or after ${day} in ${chosen.topic}, found by time`)
  for (const event of await log.read(chosen.topic, { since, limit: 3 }).toArray()) print(event)

  heading('All events by year, from the time index alone')
  const buckets = await log.histogram('*', { interval: 'year' })
  printBars(
    buckets.map(({ start, count: value }) => ({ name: `${start.getUTCFullYear()}`, value })),
  )

  await readOn(log, chosen.topic)
  await scan(log)
}

/**
 * Reads the next three events with a cursor, which stores under a name how far a reader has come.
 *
 * @param {EventLog} log
 * @param {string} topic
 */
async function readOn(log, topic) {
  const cursor = log.cursor(topic, consumer)
  const position = await cursor.position()
  const where =
    position === undefined ? 'starts with the first event' : `continues after #${position.sequence}`
  heading(`The cursor '${consumer}' of ${topic} ${where}`)
  for await (const event of cursor.read({ limit: 3 })) {
    print(event)
    await cursor.commit(event)
  }
  console.log(`  … ${count(await cursor.lag())} left: the next run continues here`)
}

/** @param {EventLog} log */
async function scan(log) {
  heading('Reading everything')
  const start = performance.now()
  let events = 0
  let bytes = 0
  for await (const batch of log.read('*').batches()) {
    events += batch.length
    for (const { payload } of batch) bytes += payload.length
  }
  const mib = (bytes / 1024 / 1024).toFixed(1)
  console.log(`  ${count(events)} events of ${mib} MiB read ${rate(events, start)},`)
  console.log('  in the order in which they happened, checksums verified')
}

/** @param {LogEvent} event */
function print(event) {
  const { id, data } = /** @type {{ id?: string, data?: object }} */ (event.json())
  const short = `${id}  ${JSON.stringify(data ?? null)}`.slice(0, 60)
  console.log(`  #${event.sequence}  ${event.time.toISOString().slice(0, 19)}Z  ${short}`)
}

/**
 * @param {number} events
 * @param {number} start
 */
function rate(events, start) {
  const seconds = (performance.now() - start) / 1000
  return `in ${seconds.toFixed(2)} s, ${count(events / seconds)} a second`
}

/** @param {unknown} error */
function explain(error) {
  if (error instanceof GoetheError && error.code === 'GOETHE_LOCKED') {
    return 'The log is open in another process. Wait until that one has ended.'
  }
  if (error instanceof GoetheError && error.code === 'GOETHE_CONFLICT') {
    return `${error.message}. Does another import run, or is the log of another file?`
  }
  return error instanceof Error ? error.message : String(error)
}
