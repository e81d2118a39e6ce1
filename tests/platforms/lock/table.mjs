// The table of the directory's lock: a second opener is refused or joins, and nothing is lost. It runs in Node.js, Bun
// and Deno. An argument names a second project, whose installation has the addon if this one lacks it, or the reverse.
import assert from 'node:assert/strict'
import { mkdtempSync, readdirSync, statSync, symlinkSync } from 'node:fs'
import { join, resolve } from 'node:path'
import { inProcess, inThisThread, inThread } from './openers.mjs'

const [otherProject] = process.argv.slice(2)
const main = await inThisThread()
const thread = await inThread()
const child = await inProcess()
/** @type {[place: string, opener: typeof main, message: RegExp][]} */
const seconds = [
  ['the same thread', await inThisThread(), /already open in this process/],
  ['another thread', thread, /already open in this process/],
  ['another process', child, /already open in another process/],
]
if (otherProject !== undefined)
  seconds.push(['another installation', await inProcess(otherProject), /open in another process/])
const everybody = [main, ...seconds.map(([, opener]) => opener)]

let rows = 0
for (const way of ['plain', 'shared', 'classic-level']) {
  for (const [place, ...second] of seconds)
    await row(`a second opener in ${place}`, way, (log) => openTwice(log, main, ...second))
  await row('an owner in a thread', way, (log) => openTwice(log, thread, main, /in this process/))
  await row('openers at the same moment', way, openAtOnce)
}
await row('a thread that ends with its log open', 'plain', (log) => endOwner(log, thread))
await row('a process that is killed', 'plain', (log) => endOwner(log, child))
console.log(`${rows} rows`)
process.exit()

/** Runs one row in a new directory, which must then have exactly the acknowledged events. */
async function row(title, way, work) {
  const directory = resolve(mkdtempSync('log-'))
  const acknowledged = []
  const append = async (opener) => {
    const text = `order ${acknowledged.length}`
    await opener.call('append', text)
    acknowledged.push(text)
  }
  try {
    await work({ way, directory, append })
    await main.call('open', way === 'shared' ? 'plain' : way, directory)
    assert.deepEqual(await main.call('read'), acknowledged)
    await main.call('verify')
    await main.call('close')
    rows++
  } catch (error) {
    console.error(`The row "${way}: ${title}" has failed.`, error)
    process.exit(1)
  }
}

async function openTwice({ way, directory, append }, owner, second, message) {
  // LevelDB itself would notice only an equal path.
  const link = `${directory}-link`
  symlinkSync(directory, link)
  await owner.call('open', way, directory)
  await append(owner)
  // A read gives LevelDB the writes that wait for it.
  await owner.call('read')
  const before = sizesIn(directory)
  for (const unshared of way === 'classic-level' ? [way, 'plain'] : ['plain']) {
    await assert.rejects(second.call('open', unshared, link), { code: 'GOETHE_LOCKED', message })
    // The refusal must not have ended the lock.
    await assert.rejects(child.call('open', unshared, directory), { code: 'GOETHE_LOCKED' })
  }
  if (way === 'shared') await second.call('open', way, link)
  for (const [name, size] of sizesIn(directory))
    assert.ok(size >= (before.get(name) ?? 0), `The second opener has cut ${name}`)
  if (way === 'shared') await append(second)
  await append(owner)
  await owner.call('close')
  if (way !== 'shared') await second.call('open', way, link)
  await append(second)
  await second.call('close')
}

async function openAtOnce({ way, directory, append }) {
  await main.call('open', way, directory)
  await append(main)
  await main.call('close')
  const results = await Promise.allSettled(
    everybody.map(({ call }) => call('open', way, directory)),
  )
  for (const { reason } of results) if (reason && reason.code !== 'GOETHE_LOCKED') throw reason
  const opened = everybody.filter((_, at) => results[at].status === 'fulfilled')
  assert.equal(opened.length, way === 'shared' ? everybody.length : 1)
  for (const opener of opened) await append(opener)
  await Promise.all(opened.map(({ call }) => call('close')))
}

async function endOwner({ way, directory, append }, owner) {
  await owner.call('open', way, directory)
  await append(owner)
  await owner.end()
}

/** The sizes of the segments and of LevelDB's logs, which a recovery cuts. */
function sizesIn(directory) {
  const names = readdirSync(directory, { recursive: true, encoding: 'utf8' })
  const cut = names.filter((name) => /^(\d+\.log$|segments.\d)/.test(name))
  return new Map(cut.map((name) => [name, statSync(join(directory, name)).size]))
}
