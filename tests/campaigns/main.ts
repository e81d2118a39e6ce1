/** Runs the campaigns and prints their tallies. A seed chooses the calls and the fault, but not the timing. */
import { mkdtempSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { parseArgs } from 'node:util'
import { type DamageResult, damageRound } from './damage.js'
import { remove } from './files.js'
import { fullDiskRound, mountDisk } from './full-disk.js'
import { Samples } from './samples.js'
import { OpenDamage, serveTrials } from './while-open.js'

type Row = Record<string, number>

const number = { type: 'string' } as const
const { values: given } = parseArgs({
  options: { 'full-disk': number, damage: number, 'damage-open': number, from: number },
})
const usualRounds = { 'full-disk': '1000', damage: '3000', 'damage-open': '1000' }
const namesSome = Object.keys(usualRounds).some((name) => name in given)
const values = { from: '1', ...(namesSome ? {} : usualRounds), ...given }
for (const [name, value] of Object.entries(values)) {
  if (/^\d+$/.test(value)) continue
  console.error(`--${name} must be a whole number, not '${value}'.`)
  process.exit(1)
}

// The store would warn of each bit that it corrects.
process.removeAllListeners('warning')
if (process.send === undefined) await runAll()
else serveTrials()

async function runAll(): Promise<void> {
  const folder = mkdtempSync(join(tmpdir(), 'goethe-campaigns-'))
  const samples = new Samples(folder)
  try {
    using _disk = Number(values['full-disk']) > 0 ? mountDisk(folder) : undefined
    await campaign('full-disk', async (seed, rowOf) => {
      const [moment, outcome] = await fullDiskRound(seed, folder, samples)
      count(rowOf(moment), outcome)
    })
    await campaign('damage', async (seed, rowOf) =>
      countDamage(await damageRound(seed, folder, samples), rowOf),
    )
    using open = new OpenDamage()
    await campaign('damage-open', async (seed, rowOf) =>
      countDamage(await damageRound(seed, folder, samples, open), rowOf),
    )
  } finally {
    remove(folder)
  }
}

function countDamage(
  { fault, kind, outcome, hasCrashed, lost, isVague }: DamageResult,
  rowOf: (name: string) => Row,
): void {
  for (const row of [rowOf(`${fault}: ${kind}`), rowOf('all')]) {
    count(row, outcome)
    if (hasCrashed) count(row, 'ended the process')
    if (lost > 0) count(row, 'cost events')
    if (isVague) count(row, 'unknown content')
    row['most events'] = Math.max(row['most events'] ?? 0, lost)
  }
}

async function campaign(
  name: keyof typeof usualRounds,
  round: (seed: number, rowOf: (name: string) => Row) => Promise<void>,
): Promise<void> {
  const tally: Record<string, Row> = {}
  const [from, rounds] = [Number(values.from), Number(values[name] ?? 0)]
  if (rounds === 0) return
  let wrong = 0
  for (let seed = from; seed < from + rounds; seed++) {
    await round(seed, (row) => (tally[row] ??= {})).catch((error: unknown) => {
      console.error(`${name}, seed ${seed}:`, error)
      process.exitCode = 1
      wrong++
    })
  }
  console.table(
    Object.fromEntries(Object.entries(tally).sort(([one], [other]) => one.localeCompare(other))),
  )
  console.log(`${name}: ${rounds} rounds, ${wrong} wrong`)
}

function count(row: Row, column: string): void {
  row[column] = (row[column] ?? 0) + 1
}
