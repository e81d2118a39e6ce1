/** The directory of the open log moves away, and another log may take its place. After the round it comes back. */
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { openLog } from '@goethe/store'
import { replaceDirectory } from '../../../packages/store/tests-support/replaced-directory.js'
import { check, checkEqual } from '../check.js'
import type { Replaceable } from '../ways/way.js'
import type { World } from '../world.js'
import { append } from './appends.js'

const promise = 'A replaced directory is left alone'

export async function replace(world: World, { directory, close }: Replaceable): Promise<void> {
  const { random, round, choose } = world
  const other = mkdtempSync(join(tmpdir(), 'goethe-model-'))
  const stranger = await openLog(other)
  await stranger.append('stranger', 'of another log')
  await stranger.close()
  // In a directory that is emptied in the middle of a compaction, LevelDB finishes that.
  const how = random.pick(['moved', 'swapped', 'swapped'] as const)
  world.begin('the directory is', how)
  round.isInterrupted = true
  round.hasOtherDirectory = true
  const place = replaceDirectory(directory, how, other)
  round.beforeReopening = async () => {
    await close()
    checkEqual(promise, 'the list of changed files', place.changes(), [])
    place.undo()
    rmSync(other, { recursive: true })
  }
  // Without it, the log may close before it has noticed.
  if (random.chance(0.3)) return
  const answer = await append(world, [{ topic: choose.topic(), payloads: [choose.content()] }])
  check(promise, typeof answer === 'string', 'the log has acknowledged', answer)
}
