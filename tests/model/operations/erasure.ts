import { judgeBytes } from '../history/secrets.js'
import type { World } from '../world.js'

/** Waits for the erasures so far, and searches all files for their secrets. */
export async function waitForErasure(world: World): Promise<void> {
  const { history, way, round } = world
  const span = world.begin('waitForErasure')
  await world.end(span, world.log.waitForErasure())
  for (const [name, bytes] of await way.storedBytes()) {
    round.judges.push(() => judgeBytes(history, name, bytes, span))
  }
}
