/** More seeds: `GOETHE_TEST_RUNS=100 npm test -- workflows/src/generated`. A failure prints how to repeat its seed. */
import { nextTurn } from '@goethe/core/internal/support'
import { test } from 'vitest'
import type { Random } from '../../core/tests-support/random.js'
import { assertForSeeds, randomTimeout } from '../../core/tests-support/seeds.js'
import { type Program, awaitedBy, generate } from '../tests-support/generated/program.js'
import { World } from '../tests-support/generated/world.js'
import { type Image, boot } from '../tests-support/memory-image.js'

async function startWorld(
  programs: readonly Program[],
  image?: Image,
  time?: bigint,
): Promise<World> {
  const world = new World(await boot(image, time), programs)
  await world.addWorker()
  return world
}

async function someTurns(random: Random): Promise<void> {
  for (let turns = random.int(0, 12); turns > 0; turns--) await nextTurn()
}

test(
  'a generated workflow does what a plain run does, after a crash at each write',
  () =>
    assertForSeeds(2, async (random) => {
      const programs = [generate(random, 'a')]
      const world = await startWorld(programs)
      const images: Image[] = []
      world.machine.onWrite(() => images.push(world.machine.image()))
      await world.actions[0]!()
      await someTurns(random)
      await world.flows.sweep({ keepMs: 0 })
      await world.finishAndCheck()
      await world.close()
      for (const image of images) {
        const restarted = await startWorld(programs, image)
        await restarted.finishAndCheck()
        await restarted.close()
      }
    }),
  randomTimeout,
)

test(
  'generated workflows do what plain runs do, with two workers on each run, sweeps, crashes and restores',
  () =>
    assertForSeeds(20, async (random) => {
      const programs = ['a', 'b', 'c'].map((prefix) => generate(random, prefix))
      const hasRival = random.chance(0.7)
      const start = async (image?: Image, time?: bigint): Promise<World> => {
        const started = await startWorld(programs, image, time)
        if (hasRival) await started.addWorker({ isRival: true })
        return started
      }
      let world = await start()
      let sweeps: Promise<unknown>[] = []
      const backups = [world.machine.image()]
      // More would rightly stop a run that gets no further between them.
      let restartsLeft = 3
      for (let turn = 0; turn < 40; turn++) {
        const { machine, flows } = world
        const what = random.pick(['act', 'act', 'act', 'time', 'sweep', 'backup', 'restart'])
        if (what === 'act') await random.pick(world.actions)()
        if (what === 'time') machine.clock.advance(random.pick([500, 5000]))
        if (what === 'sweep')
          sweeps.push(Promise.allSettled([flows.sweep({ keepMs: random.pick([0, 2000]) })]))
        if (what === 'backup') backups.push(machine.image())
        if (what === 'restart' && restartsLeft-- > 0) {
          const image = random.chance(0.5) ? machine.image() : random.pick(backups)
          await image.entries
          await world.close()
          world = await start(image, machine.clock.now() + 1_000_000n)
          sweeps = []
        }
        await someTurns(random)
      }
      await Promise.all(sweeps)
      await world.finishAndCheck()
      for (const name of programs.flatMap(awaitedBy)) await world.eraseAndCheck(name)
      await world.close()
    }),
  randomTimeout,
)
