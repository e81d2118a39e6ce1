/**
 * The last round of a seed on the directory store. Files get damaged while the log is open, closed or killed.
 * Then callers go on: each answer must be right, or the call must report the damage. A repair ends the round.
 */
import { rmSync } from 'node:fs'
import type { EventQuery } from '@goethe/core'
import { check } from '../check.js'
import type { StoredEvent } from '../history/stored-event.js'
import type { Operation, OperationName } from '../operations/index.js'
import { loadAll } from '../operations/reads.js'
import type { Damageable } from '../ways/way.js'
import { Round, type World } from '../world.js'
import { recordsOf, repair } from './repair.js'
import { levelDbFiles, ownFiles, spoilAny, spoilText } from './spoil.js'

const keeping: OperationName[] = [
  'append',
  'decide',
  'read',
  'read',
  'load',
  'load',
  'seek',
  'topics',
  'describe',
  'histogram',
  'scheduled',
  'backUp',
]
const changing: OperationName[] = ['trim', 'redact', 'deleteTopic', 'cursor']
const callsPerCaller = 4

export interface DamageOptions {
  /** Also damages the files of LevelDB while the log is open. */
  readonly ofOpenLevelDb: boolean
}

export async function runDamage(
  world: World,
  place: Damageable,
  operations: Record<OperationName, Operation>,
  { ofOpenLevelDb }: DamageOptions,
): Promise<void> {
  const { random } = world
  const round = (world.round = new Round(2))
  const when = random.pick(['open', 'open', 'open', 'close', 'kill'] as const)
  const changes = random.chance(0.3)
  const names = [...keeping, ...(changes ? changing : [])].filter(
    (name) => operations[name].weight > 0 && !world.without.includes(name),
  )
  const victims = random.chance(when === 'open' ? 0.6 : 0.2) ? chooseVictims(world) : []
  const loads = victims.map((one) => ({
    topic: one.topic,
    queries: random.shuffle(queriesFor(one)),
  }))
  world.trace('--- round with damage:', when, ...victims)

  const records = changes ? undefined : await recordsOf(world.log)
  // The log has now opened the segments, and may read only the bytes of an event for the next query.
  for (const { topic, queries } of loads) await loadAll(world, topic, queries.pop())
  if (when !== 'open') await place.stop(when)
  const kinds = when === 'open' && !ofOpenLevelDb ? ownFiles : [...ownFiles, ...levelDbFiles]
  const aimed = victims.flatMap(({ secret }) => spoilText(place.directory, secret, random))
  const damage = aimed.length > 0 ? aimed : [spoilAny(place.directory, kinds, random)]
  world.begin('damage', ...damage)
  round.isDamaged = true
  // The log takes a missing file for a replaced directory, if it writes to that file.
  round.hasLostFile = when === 'open' && damage[0]!.fault === 'removal'

  /** Resolves with true if neither a call nor `verify` meets damage. */
  const use = async (): Promise<boolean> => {
    round.damageReport = undefined
    for (const { topic, queries } of loads)
      for (const match of queries) await world.attempt('load', () => loadAll(world, topic, match))
    const caller = async (): Promise<void> => {
      for (let left = callsPerCaller; left > 0; left--) {
        const name = random.pick(names)
        await world.attempt(name, operations[name].run)
      }
    }
    await Promise.all(Array.from({ length: round.callers }, caller))
    const problems = await problemsOf(world)
    // A removal may have taken the damaged events away.
    if (round.damageReport !== undefined && !changes)
      check('Damage is reported', problems > 0, 'verify finds nothing after', round.damageReport)
    await world.attempt('close', () => place.stop(random.pick(['close', 'kill'])))
    return problems === 0 && round.damageReport === undefined
  }
  let isSound = when !== 'open' || (await use())
  if (when !== 'open' || random.chance(0.3)) {
    round.hasLostFile = false
    await world.attempt('open', async () => {
      await world.end(world.begin('open the damaged log'), place.open(place.directory))
      isSound = (await use()) && isSound
    })
  }

  const to = `${place.directory}-repaired`
  const looksWhole = isSound && round.damageReport === undefined
  // Nothing may fail on the repaired log.
  world.round = new Round(1)
  round.lost = await repair(world, place, to, { looksWhole, records })
  await place.stop('close')
  rmSync(to, { recursive: true })
  world.round = round
  for (const judge of round.judges) await judge()
}

/** One event of each topic, mostly its last large one: only a segment has that. */
function chooseVictims({ random, history, choose }: World): StoredEvent[] {
  return choose.topicNames.flatMap((topic) => {
    const whole = history.present.filter((event) => {
      return event.topic === topic && event.secret !== '' && event.redacted.begun === Infinity
    })
    const large = whole.findLast(
      ({ content }) => content.tags?.length && content.payload.length >= 300,
    )
    return (random.chance(0.9) ? large : undefined) ?? random.pick(whole) ?? []
  })
}

/** Different queries that all find the event. */
function queriesFor({ content: { type, tags = [] } }: StoredEvent): (EventQuery | undefined)[] {
  const byTag = tags.map((tag) => ({ tags: [tag] }))
  const byType = type ? [{}, ...byTag].map((item) => ({ ...item, types: [type] })) : []
  return byTag.length + byType.length > 0 ? [...byTag, ...byType] : [undefined, undefined]
}

/** A `verify` that rejects with damage counts as one problem. */
async function problemsOf(world: World): Promise<number> {
  let problems = 1
  await world.attempt('verify', async () => {
    let found = 0
    for await (const step of world.log.verify()) {
      if (step.type !== 'problem') continue
      world.trace('verify finds', step)
      found++
    }
    problems = found
  })
  return problems
}
