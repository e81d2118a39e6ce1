/**
 * The run of one seed, in rounds. In a round, several callers do random things at the same time, and a
 * fault may strike. Then the history takes in what the log has stored, and judges all answers.
 */
import { runBranches } from './branches/branches.js'
import { check } from './check.js'
import { type DamageOptions, runDamage } from './damage/damage.js'
import { runExpiry } from './expiry/expiry.js'
import { judgeRead } from './history/answers.js'
import { runLetterLives } from './letters/letter-lives.js'
import { runBesideNeighbours } from './neighbours/neighbours.js'
import { backfill } from './operations/appends.js'
import { describe, verify } from './operations/catalog.js'
import { type Operation, featuresOf } from './operations/index.js'
import { appendKeyedBatches } from './operations/keyed-batches.js'
import { replace } from './operations/replacement.js'
import { waitThroughCalls, waitThroughTrims } from './operations/waiting-readers.js'
import { withEagerCompactions } from './sizes.js'
import { Round, type World } from './world.js'

const callsPerRound = 12

/** The largest that a seed gives a log. */
export const recentBytesMax = 4000

type Fault = 'interrupt' | 'disconnect' | undefined
type NamedOperation = Operation & { readonly name: string }

export async function run(world: World, damage: DamageOptions): Promise<void> {
  const { random, way, without } = world
  const features = featuresOf(world)
  const { operations, consumers, projections, backups, schedules } = features
  // Each seed leaves some operations out and favours others, so that rare pairs meet often.
  const mix = Object.entries<Operation>(operations).flatMap(([name, operation]) => {
    const factor = name === 'append' ? 1 : random.pick([0, 1, 1, 3])
    const length = without.includes(name) ? 0 : operation.weight * factor
    return new Array<NamedOperation>(length).fill({ name, ...operation })
  })
  const appendAtOnce = () =>
    inRound(world, 3, () => Promise.all([1, 2, 3].map(operations.append.run)))
  const work = () => schedules.during(() => callAtRandom(world, mix))
  await way.reopen('empty')
  // The members of a cluster have the clock of the machine, which cannot show the same times twice.
  const mayCompare = world.hasTimes && !way.movesTimes && way.members === undefined
  if (mayCompare && !without.includes('neighbours') && random.chance(0.3))
    await runBesideNeighbours(world)
  await appendAtOnce()
  for (let rounds = random.chance(0.05) ? 12 : 4; rounds > 0; rounds--) {
    await inRound(world, random.pick([1, 2, 4, 6]), work)
    if (random.chance(0.03) && !without.includes('backUp')) {
      await inRound(world, 1, () => backups.replaceLog())
      consumers.jobs?.forgetStarts()
      projections.noteRestore()
    }
  }
  if (world.times.share > 0 && !way.movesTimes && random.chance(0.3)) {
    await inRound(world, 1, () => {
      world.round.mayLoseAnswers = way.log !== way.embedded
      return Promise.all([strike(world, 'interrupt'), backfill(world)])
    })
  }
  if (world.hasTimes && !way.movesTimes && !without.includes('keys') && random.chance(0.3))
    await runKeyedBatches(world, features, mix)
  if (!without.includes('crowds') && random.chance(0.4))
    await world.choose.withCrowd(() => runCrowd(world, features, mix))
  const mayWait = !['waitingReaders', 'trim', 'waitForErasure'].some((name) =>
    without.includes(name),
  )
  if (way.embedded !== undefined && mayWait && random.chance(0.4)) {
    await appendAtOnce()
    await inRound(world, 1, operations.waitForErasure.run)
    await withEagerCompactions(async () => {
      await inRound(world, 1, () => waitThroughTrims(world, operations.trim.run))
      // The log now rewrites the space that those readers have kept, beside all calls and faults.
      await inRound(world, 4, () => waitThroughCalls(world, work))
    })
  }
  await inRound(world, 1, () => schedules.during(() => schedules.finish()))
  if (!without.includes('trim') && random.chance(0.3))
    await inRound(world, 1, () =>
      consumers.stickJob((...given) => features.removals.trim(...given)),
    )
  if (!without.includes('jobs') && random.chance(0.5))
    await inRound(world, 1, () => consumers.troubleJobs())
  await inRound(world, 1, async () => {
    await way.reopen()
    if (backups.copy !== undefined) await projections.tryOn(backups.copy)
    await backups.finish()
    await consumers.finish()
    for (const topic of world.choose.topicNames) await describe(world, topic)
    if (!without.includes('verify')) await verify(way.forTransfers ?? way.log)
    if (!without.includes('waitForErasure')) await operations.waitForErasure.run()
  })
  if (way.damageable !== undefined && !without.includes('damage')) {
    if (random.chance(0.6) && !without.includes('redact')) {
      // No fault and no other caller hides what an erasure leaves in the caches and the files.
      await appendAtOnce()
      await inRound(world, 1, async () => {
        await operations.redact.run()
        if (!without.includes('waitForErasure')) await operations.waitForErasure.run()
      })
    }
    // Leaves writes behind the last checkpoint.
    await appendAtOnce()
    await runDamage(world, way.damageable, operations, damage)
  } else if (!without.includes('branches')) await runBranches(world)
  // The members of a cluster have the clock of the machine, in which no day passes.
  const mayExpire = world.hasTimes && way.members === undefined && !without.includes('expiry')
  if (mayExpire && random.chance(0.3)) await runExpiry(world)
  // The members of a cluster have the clock of the machine, which cannot skip weeks.
  const mayWaitWeeks = way.members === undefined && world.upkeep !== undefined
  if (mayWaitWeeks && !without.includes('letters') && random.chance(0.3))
    await runLetterLives(world)
}

/** Sends batches with keys: with a fault, beside calls that remove nothing, and again after some keys have gone. */
async function runKeyedBatches(
  world: World,
  { operations, schedules }: ReturnType<typeof featuresOf>,
  mix: readonly NamedOperation[],
): Promise<void> {
  const run = () => appendKeyedBatches(world)
  await inRound(world, 3, () => {
    world.round.mayLoseAnswers = world.way.log !== world.way.embedded
    return Promise.all([strike(world, 'interrupt'), run()])
  })
  // A decision may redact an event that it has read.
  const others = mix.filter(({ name, effect }) => effect !== 'removes' && name !== 'decide')
  const keyed = [{ name: 'read', ...operations.read }, ...others].flatMap(
    (other): NamedOperation[] => [other, { name: 'keys', weight: 1, effect: 'adds', run }],
  )
  for (const own of [keyed, mix, keyed])
    await inRound(world, 3, () => schedules.during(() => callAtRandom(world, own)))
}

/** Removes from many topics at a time: beside all other calls, then with a fault, and then alone, where each result is exact. */
async function runCrowd(
  world: World,
  { operations, consumers, crowds, keepers, schedules }: ReturnType<typeof featuresOf>,
  mix: readonly NamedOperation[],
): Promise<void> {
  const { random, way, without } = world
  const removals = (['burst', 'burst', 'burst', 'retain', 'redact', 'redact'] as const)
    .filter((name) => !without.includes(name))
    .map((name) => ({ name, run: () => crowds[name](), weight: 1, effect: 'removes' as const }))
  if (removals.length === 0) return
  const fill = () =>
    inRound(world, 4, async () => {
      await keepers.releaseAll()
      await crowds.fill()
      if (!without.includes('consume')) await consumers.leaveDeadLetters({ prefix: 'c' })
    })
  const remove = (beside: () => Promise<unknown>) => {
    const { name, run } = random.pick(removals)
    return inRound(world, name === 'burst' ? 4 : 1, async () => {
      await Promise.all([beside(), world.attempt(name, run)])
      if (!without.includes('waitForErasure')) await operations.waitForErasure.run()
    })
  }
  const crowded = [...mix, ...mix.filter((_, at) => at % 3 === 0).map(() => random.pick(removals))]
  await fill()
  await inRound(world, random.pick([2, 4]), () =>
    schedules.during(() => callAtRandom(world, crowded)),
  )
  await fill()
  await remove(async () => {
    world.round.mayLoseAnswers = way.log !== way.embedded
    await world.pause(0.9)
    await strike(world, random.pick(['interrupt', way.disconnect ? 'disconnect' : 'interrupt']))
  })
  await fill()
  await remove(() => Promise.resolve())
  await inRound(world, 1, () => keepers.releaseAll())
}

async function inRound(world: World, callers: number, work: () => Promise<unknown>): Promise<void> {
  const { way } = world
  const round = (world.round = new Round(callers))
  world.trace('--- round with', callers, 'callers')
  await world.attempt('round', work)
  await Promise.all(round.stops.map((stop) => stop()))
  await round.beforeReopening?.()
  await way.settle?.()
  if (round.isInterrupted) await way.reopen()
  await readHistory(world)
  await world.points.judge(world.log)
  for (const judge of round.judges) await judge()
}

async function callAtRandom(world: World, mix: readonly NamedOperation[]): Promise<void> {
  const { random, way, round } = world
  const fault = random.pick<Fault>([
    'interrupt',
    way.disconnect && 'disconnect',
    undefined,
    undefined,
  ])
  // If a receipt is lost and its events are removed, nobody can tell that they were stored.
  const isHarmless = fault === undefined || (fault === 'disconnect' && way.repeatsCalls)
  round.mayLoseAnswers = !isHarmless && way.log !== way.embedded
  const barred = round.mayLoseAnswers && random.pick(['adds', 'removes', 'removes'])
  const allowed = mix.filter(({ effect }) => effect !== barred)
  const faultAt = random.int(0, callsPerRound / 2)
  let striking: Promise<void> | undefined
  let left = callsPerRound
  const caller = async (): Promise<void> => {
    while (left-- > 0 && !round.isInterrupted) {
      if (left === faultAt) striking = strike(world, fault)
      const operation = random.pick(allowed)
      await world.attempt(operation.name, operation.run)
      const { recentBytes = 0 } = way.embedded?.status() ?? {}
      check('Memory is bounded', recentBytes <= recentBytesMax, { recentBytes })
      await world.pause(0.3)
    }
  }
  await Promise.all(Array.from({ length: round.callers }, caller))
  await striking
}

async function strike(world: World, fault: Fault): Promise<void> {
  if (fault === undefined) return
  await world.pause(0.7)
  // Only on Linux does a compaction that has begun stay in its directory.
  const place = process.platform === 'linux' ? world.way.replaceable : undefined
  const mayReplace = place !== undefined && !world.without.includes('replace')
  if (mayReplace && world.random.chance(0.3)) return replace(world, place)
  world.begin(fault)
  world.round[fault === 'interrupt' ? 'isInterrupted' : 'hasLostConnections'] = true
  await world.way[fault]!()
}

async function readHistory(world: World): Promise<void> {
  const { history, way, round } = world
  const options = { consistency: 'linearizable' } as const
  const span = world.begin('read the history')
  const all = await world.end(span, world.log.read('*', options).toArray())
  history.update(all, span)
  judgeRead('One order', history, { topics: '*' }, all, span)
  const { lastId = history.lastId } = way.embedded?.status() ?? {}
  check('One order', lastId >= history.lastId, 'the last id has gone back to', lastId)
  const promise = round.isInterrupted
    ? 'Acknowledged events are on two disks'
    : 'All members have the same order'
  for (const member of way.members ?? []) {
    judgeRead(promise, history, { topics: '*' }, await member.read('*', options).toArray(), span)
  }
  if (!world.hasTimes) return
  const period = { since: new Date(0), expired: true }
  for (const log of [world.log, ...(way.members ?? [])]) {
    const sorted = await log.read('*', { ...options, ...period }).toArray()
    judgeRead('Events keep their time', history, { topics: '*', ...period }, sorted, span)
  }
}
