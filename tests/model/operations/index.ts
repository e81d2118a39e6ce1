/** Everything that callers do. */
import type { World } from '../world.js'
import { appendSome, decide, imitate } from './appends.js'
import { Backups } from './backups.js'
import { describe, histogram, listTopics, verify } from './catalog.js'
import { runCommands } from './commands.js'
import { Consumers } from './consumers.js'
import { Crowds } from './crowds.js'
import { Cursors } from './cursors.js'
import { Deletions } from './deletions.js'
import { waitForErasure } from './erasure.js'
import { Keepers } from './keepers.js'
import { Projections } from './projections.js'
import { follow, load, readSome, scribble, seek } from './reads.js'
import { type Holders, Removals } from './removals.js'
import { Schedules } from './schedules.js'

export interface Operation {
  /** How often callers choose it. */
  readonly weight: number
  readonly effect?: 'adds' | 'removes'
  run(): unknown
}

export type OperationName = keyof ReturnType<typeof featuresOf>['operations']

export function featuresOf(world: World) {
  const cursors = new Cursors(world)
  const consumers = new Consumers(world)
  const keepers = new Keepers(world)
  const all = [cursors, consumers, keepers]
  const holders: Holders = {
    mayHold: (topic) => all.some((one) => one.mayHold(topic)),
    mustHold: (event, call, isByBytes) => all.some((one) => one.mustHold(event, call, isByBytes)),
    cameDuring: (heldBy, call) => keepers.cameDuring(heldBy, call),
  }
  const removals = new Removals(world, holders)
  const deletions = new Deletions(world, holders, removals)
  const crowds = new Crowds(world, removals, deletions, keepers)
  const projections = new Projections(world)
  const backups = new Backups(world)
  const usesCommand = (): boolean => !world.without.includes('command') && world.random.chance(0.4)
  const usesUpTo = (): boolean => !world.without.includes('catchUpTo') && world.random.chance(0.4)
  const schedules = new Schedules(world)
  const ifScheduling = (weight: number): number => (world.without.includes('schedule') ? 0 : weight)
  const operations = {
    append: { weight: 20, effect: 'adds', run: () => appendSome(world) },
    decide: {
      weight: 8,
      effect: 'adds',
      run: () => (usesCommand() ? runCommands(world, removals) : decide(world)),
    },
    imitate: { weight: 1, effect: 'adds', run: () => imitate(world) },
    read: { weight: 10, run: () => readSome(world) },
    load: { weight: 8, run: () => load(world) },
    seek: { weight: 4, run: () => seek(world) },
    follow: { weight: 3, run: () => follow(world) },
    scribble: { weight: 1, run: () => scribble(world) },
    topics: { weight: 1, run: () => listTopics(world) },
    describe: { weight: 3, run: () => describe(world) },
    histogram: { weight: 2, run: () => histogram(world) },
    verify: { weight: 1, run: () => verify(world.way.forTransfers ?? world.log) },
    cursor: { weight: 5, run: () => cursors.use() },
    consume: { weight: 8, run: () => consumers.start() },
    look: { weight: 2, run: () => consumers.look() },
    replay: { weight: 4, run: () => consumers.replay() },
    project: { weight: 1, run: () => projections.start() },
    catchUp: {
      weight: 3,
      run: () => (usesUpTo() ? projections.catchUpTo() : projections.catchUp()),
    },
    trim: { weight: 5, effect: 'removes', run: () => removals.trim() },
    previewTrim: { weight: 2, effect: 'removes', run: () => removals.previewTrim() },
    retain: {
      weight: 2,
      effect: 'removes',
      run: () => world.alone(removals, () => removals.retain()),
    },
    redact: { weight: 4, effect: 'removes', run: () => removals.redact() },
    waitForErasure: { weight: 2, run: () => waitForErasure(world) },
    // The history knows one redacted form of an event, and a deleted topic leaves its dead letters no tags.
    deleteTopic: {
      weight: world.history.keptTags.length > 0 ? 0 : 2,
      effect: 'removes',
      run: () => deletions.delete(),
    },
    backUp: { weight: 2, run: () => world.alone(backups, () => backups.backUp()) },
    schedule: { weight: 8, effect: 'adds', run: () => schedules.change() },
    recur: { weight: ifScheduling(3), effect: 'adds', run: () => schedules.recurrences.call() },
    scheduled: { weight: ifScheduling(2), run: () => schedules.list() },
    appendDue: { weight: ifScheduling(3), run: () => schedules.appendDue() },
    deleteWaiting: {
      weight: ifScheduling(1),
      effect: 'removes',
      run: () => schedules.deleteTopic(),
    },
    moveClock: { weight: 4, run: () => world.moveClock() },
  } satisfies Record<string, Operation>
  return { operations, consumers, projections, backups, schedules, crowds, keepers, removals }
}
