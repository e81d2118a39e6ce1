import { cpSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { pick, randomOf } from '../../../core/conformance/random.js'
import { tempFolder } from '../../../core/tests-support/temp-folder.js'
import { contentOf, filesIn, isStandIn, writeSample } from '../../tests-support/repair-sample.js'
import { type RepairReport, repairLog } from '../index.js'

type Content = Awaited<ReturnType<typeof contentOf>>

const seeds = Number(process.env['GOETHE_TEST_REPAIR_SEEDS'] ?? 2)
const faults = 6
const cases = Array.from({ length: seeds }, (_, index) => index + 1).flatMap((seed) => [
  ['segments', seed] as const,
  ['ClassicLevel', seed] as const,
])

it.each(cases)('a repair reports all that damage costs: %s, seed %i', async (kind, seed) => {
  await using folder = await tempFolder()
  await writeSample(folder.path, kind, seed)
  const random = randomOf(seed)
  const copy = (of: string, name: string): string => {
    cpSync(join(folder.path, of), join(folder.path, name), { recursive: true })
    return join(folder.path, name)
  }
  const before = await contentOf(copy('closed', 'whole'), kind)
  for (let round = 0; round <= faults; round++) {
    const state = pick(random, ['closed', 'crashed'])
    const directory = copy(state, `damaged-${round}`)
    const fault = round === 0 ? 'no fault' : damage(directory, random)
    const to = `${directory}-new`
    const report = await repairLog(directory, { to })
    const after = await contentOf(to, kind)
    try {
      compare(before, after, report)
    } catch (cause) {
      throw new Error(`${state}, ${fault}: ${JSON.stringify(report)}`, { cause })
    }
    const { lost, unknown, damage: files, changes } = report
    expect(round === 0 ? [...lost, ...unknown, ...files, ...changes] : []).toEqual([])
  }
})

function damage(directory: string, random: () => number): string {
  const names = filesIn(directory).filter((name) => readFileSync(join(directory, name)).length > 1)
  const kinds = [/segment$/, /ldb$/, /\.log$/, /state|CURRENT|MANIFEST|durable/]
  const groups = kinds.map((kind) => names.filter((name) => kind.test(name)))
  const name = pick(
    random,
    pick(
      random,
      groups.filter(({ length }) => length > 0),
    ),
  )
  const path = join(directory, name)
  const bytes = readFileSync(path)
  const at = 1 + Math.floor(random() * (bytes.length - 1))
  const fault = pick(random, ['flipped', 'overwritten', 'cut', 'missing'])
  if (fault === 'flipped') bytes[at]! ^= 1 << Math.floor(random() * 8)
  if (fault === 'overwritten') bytes.subarray(at, at + 100).fill(0x55)
  if (fault === 'missing') rmSync(path)
  else writeFileSync(path, fault === 'cut' ? bytes.subarray(0, at) : bytes)
  return `${name} ${fault} at ${at}`
}

function compare(before: Content, after: Content, report: RepairReport): void {
  const isLost = ({ topic, sequence }: Content['events'][number]): boolean =>
    report.lost.some(
      (lost) =>
        lost.topic === topic && lost.firstSequence <= sequence && sequence <= lost.lastSequence,
    )
  const saved = after.events.filter((event) => !isStandIn(event))
  expect(after.problems).toEqual([])
  expect(saved).toHaveLength(report.events)
  expect(after.events.filter(isLost)).toEqual(after.events.filter(isStandIn))
  const tagged = saved.filter(({ tags }) => tags?.includes('user:2'))
  expect(after.tagged).toEqual(tagged.map(({ id }) => id))
  const known = new Map(before.events.map((event) => [event.id, event]))
  for (const event of saved) {
    // A trim can be lost with all its traces.
    if (event.topic === 'clicks' && !known.has(event.id) && report.unknown.length > 0) continue
    expect(event).toEqual(known.get(event.id))
  }
  if (report.unknown.length > 0) return
  expect(saved).toEqual(before.events.filter((event) => !isLost(event)))
  expect(after.topics).toEqual(before.topics)
  if (report.lost.length + report.changes.length === 0) expect(after).toEqual(before)
}
