// Runs before each test file, and adds to the output of a test that fails: the warnings of the process,
// and after a timeout the state of the thread pool. It also fails a test in which a background job has
// warned of a failed assertion.
import { access } from 'node:fs/promises'
import { setTimeout as delay } from 'node:timers/promises'
import { afterEach, beforeEach } from 'vitest'

const probeMs = 5000

let warnings: Error[] = []

// Many tests provoke warnings, and Node.js would print them past vitest. This removes its listener, or
// that of the worker's last file.
process.removeAllListeners('warning').on('warning', (warning) => warnings.push(warning))

beforeEach(({ onTestFailed }) => {
  warnings = []
  onTestFailed(async ({ task }) => {
    for (const warning of warnings) console.warn(String(warning))
    if (task.result?.errors?.some(({ message }) => /^(Hook|Test) timed out/.test(message)))
      console.warn(await describePool())
  })
})

afterEach(() => {
  const broken = warnings.find(({ message }) => message.includes('Broken invariant'))
  if (broken !== undefined) throw broken
})

/** A worker runs many files, so an earlier test may have blocked its threads. */
async function describePool() {
  const before = fileRequests()
  const answer = await Promise.race([
    access('.').then(() => 'answers'),
    delay(probeMs, 'is blocked'),
  ])
  await delay(probeMs / 10)
  // If a new request makes the earlier ones end, the pool had missed its wake-up call.
  return `The thread pool ${answer}. Open file requests: ${before} before this probe, ${fileRequests()} after it.`
}

function fileRequests() {
  return process.getActiveResourcesInfo().filter((name) => name.startsWith('FSReq')).length
}
