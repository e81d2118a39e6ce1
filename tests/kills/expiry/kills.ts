/** Runs the rounds, and judges them. */
import assert from 'node:assert/strict'
import { setTimeout as sleep } from 'node:timers/promises'
import { tempFolder } from '../../../packages/core/tests-support/temp-folder.js'
import { Processes } from '../processes.js'
import { ofType } from '../reports.js'
import { type Target, type Way, open, provide } from './ways.js'
import type { Job, Message } from './worker.js'

const topicCount = 120

/** Resolves with a summary. Rejects if a promise is broken. */
export async function killAndCheck(way: Way, rounds: number): Promise<string> {
  await using folder = await tempFolder()
  await using target = await provide(way, folder.path)
  await using processes = new Processes<Job, Message>(folder.path)
  for (let round = 0; round < rounds; round++) {
    const prefix = `round-${round}/`
    const job = { way, address: target.address, prefix, beforeMs: await fill(target, prefix) }
    const deletions = 1 + Math.floor(Math.random() * topicCount * 0.8)
    const killed = processes.start(job)
    await processes.until('deletions begin', (_, recent) => {
      return ofType(recent, 'deleting').length >= deletions
    })
    await sleep(Math.random() * 30)
    await processes.kill(killed)
    const next = processes.start(job)
    await processes.until('the next run ends', (_, recent) => ofType(recent, 'finished').length)
    await processes.kill(next)
  }

  const reports = processes.reports()
  await using log = await open(target)
  const events = await log.read('*').toArray()
  const ids = new Set(events.map(({ id }) => String(id)))
  const used = new Set(events.map(({ topic }) => topic))
  const acknowledged = ofType(reports, 'acknowledged')
  const lost = acknowledged.filter(({ id }) => !ids.has(id)).length
  const old = events.filter((event) => event.text() !== 'young').length
  const empty = (await log.topics({ limit: 10_000 })).filter((topic) => !used.has(topic)).length
  let problems = 0
  for await (const { type } of log.verify()) if (type === 'problem') problems++
  const interrupted = 2 * rounds - ofType(reports, 'finished').length
  const summary =
    `${way}, ${rounds} rounds, ${interrupted} interrupted runs, ${ofType(reports, 'refused').length} refused deletions: ` +
    `${acknowledged.length} acknowledged, ${lost} lost, ${old} old events, ${empty} empty topics, ${problems} problems`
  assert.ok(acknowledged.length > 0 && lost + old + empty + problems === 0, summary)
  return summary
}

/** Appends the old events, and resolves with a time between them and all later ones. */
async function fill(target: Target, prefix: string): Promise<number> {
  await using log = await open(target)
  const entries = Array.from({ length: topicCount }, (_, number) => ({
    topic: prefix + number,
    payloads: ['old', 'old'],
  }))
  await log.appendAll(entries)
  const { lastId } = (await log.appendAll(entries)).at(-1)!
  const beforeMs = Number(lastId / 1_000_000n) + 1
  while (Date.now() <= beforeMs) await sleep(1)
  return beforeMs
}
