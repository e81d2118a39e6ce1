import { join } from 'node:path'
import { expect, it } from 'vitest'
import {
  appendSmallEvents,
  mebibyte,
  smallTopics,
  tableBytesIn,
  timeout,
  trimBesideExports,
} from '../../core/tests-support/kept-space.js'
import { tempFolder } from '../../core/tests-support/temp-folder.js'
import { LocalMembers } from '../tests-support/local-members.js'

const names = ['goethe-0', 'goethe-1']

it(
  'the leader and its follower free the space that their exports have kept',
  { timeout },
  async () => {
    await using folder = await tempFolder()
    await using cluster = new LocalMembers(folder.path, names)
    for (const name of names) await cluster.start(name)
    await appendSmallEvents((await cluster.steadyLeader()).log!)
    // A restart moves the events from LevelDB's memory to its tables.
    cluster.isTimeStopped = false
    for (const name of names) await cluster.running.get(name)!.kill()
    for (const name of names) await cluster.start(name)
    const leader = await cluster.steadyLeader()
    const copies = await Promise.all([...cluster.running.values()].map((one) => one.readable()))
    const bytesOf = (name: string): number => tableBytesIn(join(folder.path, name))
    for (const name of names) expect(bytesOf(name)).toBeGreaterThan(8 * mebibyte)
    const errors: unknown[] = []
    for (const copy of copies) copy.on('error', (error) => errors.push(error))

    await trimBesideExports(leader.log!, copies)
    for (const name of names) await expect.poll(() => bytesOf(name)).toBeLessThan(4 * mebibyte)

    expect(errors).toEqual([])
    for (const copy of copies)
      expect(await copy.read('*').toArray()).toHaveLength(smallTopics.length)
  },
)
