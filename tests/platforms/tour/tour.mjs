// Uses the installed package on any system, in a project that has `goethe`.
import assert from 'node:assert/strict'
import { mkdtempSync, rmSync } from 'node:fs'
import { join, resolve } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { parts } from './parts.mjs'
import { killAll } from './processes.mjs'

const partMsMax = 300_000

const all = Object.entries(parts)
let passed = 0
for (const [name, part] of all) {
  const folder = mkdtempSync(resolve('Götz 歌德 '))
  try {
    const late = sleep(partMsMax).then(() => assert.fail('The part does not end'))
    await Promise.race([part(join(folder, 'log')), late])
    // Windows refuses this if the part has left a file open.
    rmSync(folder, { recursive: true })
    passed++
    console.log(`ok      ${name}`)
  } catch (error) {
    console.log(`FAILED  ${name}:`, error)
  }
  killAll()
}
console.log(`${passed} of ${all.length} parts passed on ${process.platform}`)
process.exit(passed === all.length ? 0 : 1)
