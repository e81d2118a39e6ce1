import assert from 'node:assert/strict'
import type { ChildProcess } from 'node:child_process'
import { readdirSync } from 'node:fs'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { openLog } from '@goethe/store'
import { tempFolder } from '../../../packages/core/tests-support/temp-folder.js'
import { Processes } from '../processes.js'
import { ofType } from '../reports.js'
import type { Job, Message } from './worker.js'

const processCount = 4

/** Resolves with a summary. Rejects if a promise is broken. */
export async function killAndCheck(killCount: number): Promise<string> {
  await using folder = await tempFolder()
  await using workers = new Processes<Job, Message>(folder.path)
  // The path is too long for a socket.
  const directory = join(folder.path, 'log-'.repeat(30))
  const reports = <Type extends Message['type']>(type: Type) => ofType(workers.reports(), type)
  const isOwner = ({ pid }: ChildProcess): boolean =>
    reports('appended').findLast((report) => report.pid === pid)!.isOwner
  let ofOwners = 0
  const kill = async (worker: ChildProcess): Promise<void> => {
    await workers.kill(worker)
    if (isOwner(worker)) ofOwners++
  }
  for (let kills = 0; ;) {
    workers.fill(processCount, (name) => ({ name, directory }))
    await progressOf(workers)
    if (kills === killCount) break
    await kill(workers.running.find(isOwner) ?? workers.running[0]!)
    // Every fifth kill hits any process, at about the time when one takes over.
    if (++kills % 5 !== 4 || kills === killCount) continue
    await sleep(Math.random() * 100)
    await kill(workers.any())
    kills++
  }
  await workers.stopWriting()
  await workers.until('the consumer has handled each event', () => {
    const handled = new Set(reports('handled').map(({ text }) => text))
    return reports('appended').every(({ text }) => handled.has(text))
  })
  await workers.end()
  const stored = await check(directory, [...reports('appended'), ...reports('read')])
  return (
    `${killCount} kills, at least ${ofOwners} of the owner: ${reports('appended').length} appends acknowledged, ` +
    `${stored} stored, ${reports('handled').length} deliveries, 0 lost, 0 doubled`
  )
}

/** Resolves with the number of events. */
async function check(
  directory: string,
  seen: readonly { text: string; sequence: number }[],
): Promise<number> {
  const sockets = readdirSync(directory).filter((name) => name.endsWith('.sock'))
  assert.deepEqual(sockets, [], 'Sockets are left')
  await using log = await openLog(directory, { create: false })
  const texts = (await log.read('orders').toArray()).map((event) => event.text())
  for (const { text, sequence } of seen) assert.equal(texts[sequence - 1], text, 'An event is lost')
  const counts = new Map<string, number>()
  for (const text of texts) {
    const [worker, count] = text.split(' ') as [string, string]
    const expected = (counts.get(worker) ?? 0) + 1
    assert.equal(Number(count), expected, `An append of ${worker} is doubled, lost or out of order`)
    counts.set(worker, expected)
  }
  for await (const step of log.verify()) assert.notEqual(step.type, 'problem')
  return texts.length
}

/** Waits until each process has appended and read again. */
async function progressOf(workers: Processes<Job, Message>): Promise<void> {
  await workers.until('all processes go on', (_, recent) =>
    workers.running.every(({ pid }) => {
      const own = recent.filter((report) => report.pid === pid)
      return ofType(own, 'appended').length > 8 && ofType(own, 'read').length > 0
    }),
  )
}
