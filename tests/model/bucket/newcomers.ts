/** Who writes: a second log opens beside a running writer, and a writer learns that it was replaced. */
import { cpSync, rmSync } from 'node:fs'
import { decide, isGoetheError } from '@goethe/core'
import { ProcessClock, pass } from '../../../packages/bucket/tests-support/process-clock.js'
import { check } from '../check.js'
import { type Scene, type Writer, writes } from './calls.js'
import { stateOf } from './moments.js'
import { outages } from './network.js'

/** A newcomer without `takeOver` comes after a long outage or during a slow upload, with a copy or an empty disk. */
export function newcomer(scene: Scene, writer: Writer): Promise<void> {
  const { world, random, moments, trace } = scene
  const { log, network, durability } = writer
  return network.calm(async () => {
    await world.memory.deliver()
    await log.bucket.flush()
    // The time has jumped, which the writer takes for a freeze.
    await log.confirm()
    const directory = 'newcomer'
    if (random.chance(0.5)) copy(world.path(writer.directory), world.path(directory))
    const kind = random.pick([...outages, 'slow', undefined] as const)
    trace('a newcomer after', kind)
    const end = kind && network.cut(kind)
    const appended = writes.append(scene, writer)
    appended.catch(() => undefined)
    // With a failed request, this write would move the time by itself.
    if (durability !== 'bucket' || kind === undefined) await appended
    if (kind !== undefined) await pass(world.time, random.pick([3000, 40_000, 130_000]))
    if (kind !== 'slow') end?.()
    const clock = new ProcessClock(world.time)
    const refusal = await world.open(directory, { clock }).then(
      () => undefined,
      (error: unknown) => error,
    )
    end?.()
    check('A running writer keeps its bucket', refusal !== undefined, 'the newcomer has opened')
    // The files of a copy need not fit together.
    if (!isGoetheError(refusal, 'GOETHE_LOCKED')) trace('fails', String(refusal))
    await appended
    moments.add(await stateOf(log))
    await log.bucket.flush()
    moments.shipped = moments.last
    rmSync(world.path(directory), { recursive: true, force: true })
  })
}

function copy(from: string, to: string): void {
  try {
    cpSync(from, to, { recursive: true })
  } catch {
    // The log has deleted a file meanwhile.
    rmSync(to, { recursive: true, force: true })
  }
}

/** The bucket takes nothing from a writer that was replaced, and that writer does not pass for current. */
export async function checkReplaced({ random }: Scene, earlier: Writer): Promise<void> {
  const { log, durability, network } = earlier
  const state = { initial: () => 0, evolve: (count: number) => count + 1 }
  const calls = {
    read: () => log.read('a', { consistency: 'linearizable' }).toArray(),
    decide: () => decide(log, 'a', state, () => []),
    async append() {
      await log.append('a', 'from a writer that was replaced')
      if (durability !== 'bucket') await log.bucket.flush()
    },
  }
  const name = random.pick(['read', 'decide', 'append'] as const)
  // Only a log that waits for the bucket with each write also does so with these reads.
  network.isCalm = durability !== 'bucket' && name !== 'append'
  const isConfirmed = await calls[name]().then(
    () => true,
    () => false,
  )
  check('A replaced writer confirms nothing', !isConfirmed, name)
  await log.close().catch(() => undefined)
}
