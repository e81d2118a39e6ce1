/**
 * One round: a file gets a flipped bit or a page of zeros, loses its end, or goes. The log must be whole or report the damage,
 * and must never give a wrong answer. A repair must then give a sound log, and account for each missing event.
 */
import assert from 'node:assert/strict'
import { join } from 'node:path'
import { isGoetheError } from '@goethe/core'
import { openLog, repairLog } from '@goethe/store'
import { copyRunning } from '../../packages/core/tests-support/copy-running.js'
import { problemsOf } from '../../packages/core/tests-support/problems.js'
import { Random } from '../../packages/core/tests-support/random.js'
import { type Expected, compareOne, nameOf, questions } from './expected.js'
import { remove } from './files.js'
import type { Kind, Samples } from './samples.js'
import { type Fault, kindOf, spoil } from './spoil.js'
import type { OpenDamage } from './while-open.js'

export interface DamageResult {
  readonly fault: Fault
  readonly kind: string
  readonly outcome: 'whole' | 'reported' | 'refused'
  /** True if LevelDB has ended the process. */
  readonly hasCrashed: boolean
  /** Events that the repaired log lacks. */
  readonly lost: number
  /** True if the report covers some difference only as damage with unknown content. */
  readonly isVague: boolean
}

/** With `open`, the damage comes while the log is open. */
export async function damageRound(
  seed: number,
  folder: string,
  samples: Samples,
  open?: OpenDamage,
): Promise<DamageResult> {
  const random = new Random(seed)
  const { closed, killed, expected } = await samples.for(seed, sampleOf(seed))
  const [data, repaired] = [join(folder, 'damaged'), join(folder, 'repaired')]
  copyRunning(random.pick([closed, killed]), data)
  remove(repaired)
  const fault = random.pick<Fault>(
    open ? ['bit', 'zeros'] : ['bit', 'bit', 'bit', 'cut', 'missing'],
  )
  const trial = {
    seed: 7919 * seed,
    directory: data,
    fault,
    expected,
    hasSmallLimits: sampleOf(seed) === 'packed',
  }
  const { name, hasCrashed } = (await open?.run(trial)) ?? {
    name: spoil(data, fault, random),
    hasCrashed: false,
  }
  try {
    const outcome = await use(data, expected)
    const cost = await repair(data, repaired, expected)
    assert.ok(
      outcome !== 'whole' || (cost.lost === 0 && !cost.isVague),
      'the repair has changed a whole log',
    )
    return { fault, kind: kindOf(name), outcome, hasCrashed, ...cost }
  } catch (cause) {
    throw new Error(`${fault}: ${name}`, { cause })
  }
}

function sampleOf(seed: number): Kind {
  if (seed % 20 === 0) return 'merged'
  return seed % 3 === 0 ? 'packed' : 'mixed'
}

async function use(directory: string, expected: Expected): Promise<DamageResult['outcome']> {
  let isWhole = true
  const noteDamage = (error: unknown): undefined => {
    if (!isGoetheError(error, 'GOETHE_CORRUPT') || !error.message.includes('goethe repair'))
      throw error
    isWhole = false
  }
  await using log = await openLog(directory).catch(noteDamage)
  if (log === undefined) return 'refused'
  for (const ask of questions(log, expected)) await ask().catch(noteDamage)
  if ((await problemsOf(log)).length > 0) return 'reported'
  assert.ok(isWhole, 'a read has met damage, but verify calls the log sound')
  return 'whole'
}

async function repair(
  directory: string,
  to: string,
  { events }: Expected,
): Promise<Pick<DamageResult, 'lost' | 'isVague'>> {
  const report = await repairLog(directory, { to })
  await using log = await openLog(to, { create: false })
  assert.deepEqual(await problemsOf(log), [])
  const found = new Map((await log.read('*').toArray()).map((event) => [nameOf(event), event]))
  const cost = { lost: 0, isVague: false }
  for (const event of events) {
    const name = nameOf(event)
    const stored = found.get(name)
    found.delete(name)
    const isListed = report.lost.some(
      ({ topic, firstSequence, lastSequence }) =>
        topic === event.topic && event.sequence >= firstSequence && event.sequence <= lastSequence,
    )
    const isSaved = stored !== undefined && stored.redacted?.lost !== true
    if (isSaved) compareOne(stored, event)
    else if (event.isThere) cost.lost++
    assert.ok(stored === undefined || isSaved !== isListed, `the report is wrong about ${name}`)
    if (isSaved === event.isThere || isListed) continue
    assert.ok(
      report.unknown.length > 0,
      `the report does not say that ${name} is ${isSaved ? 'back' : 'lost'}`,
    )
    cost.isVague = true
  }
  assert.deepEqual([...found.keys()], [], 'the repaired log has other events')
  return cost
}
