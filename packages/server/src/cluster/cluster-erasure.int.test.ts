import { rm } from 'node:fs/promises'
import { join } from 'node:path'
import { expect, test, vi } from 'vitest'
import { DamagedFiles } from '../../../cluster/src/member/healing/damaged-files.js'
import { filesWith } from '../../../store/tests-support/files-with.js'
import { ClusteredStores } from '../../tests-support/clustered-stores.js'
import { pollErasure } from '../store/erasure-poll.js'

test('the wait for an erasure covers the files of all members, while appends go on', async () => {
  await using cluster = await ClusteredStores.start()
  const [follower, other] = cluster.followers as [string, string]
  const log = cluster.stores.get(follower)!.forwardingLog!
  await log.append('people', { tags: ['person:4'], payload: 'Gretchen' })
  await log.append('diary', 'Gretchen'.repeat(1000))
  expect(filesWith(join(cluster.path, other), 'Gretchen')).not.toEqual([])
  const done = new AbortController()
  const appending = (async () => {
    while (!done.signal.aborted) await log.append('others', 'x')
  })()
  await log.redact('*', { match: { tags: ['person:4'] }, reason: 'asked', keepTags: ['course'] })
  await log.deleteTopic('diary')
  await log.waitForErasure()
  done.abort()
  await appending
  expect(filesWith(cluster.path, 'Gretchen')).toEqual([])
  for (const store of cluster.stores.values()) expect(store.log.status().pendingErasures).toBe(0)

  await cluster.close(other)
  await log.deleteTopic('others')
  const pending = () =>
    [...cluster.stores.values()].map((store) => store.log.status().pendingErasures)
  await expect.poll(pending).toEqual([0, 0])
  expect(await pollErasure(log, 0n)).toMatchObject({ erased: false })
})

test('the wait lasts while a member keeps damaged files', async () => {
  await using cluster = await ClusteredStores.start()
  const name = cluster.followers[0]!
  const log = cluster.stores.get(cluster.leader)!.forwardingLog!
  await log.append('diary', 'Gretchen')
  await cluster.close(name)
  await rm(join(cluster.directoryOf(name), 'journal'), { recursive: true })
  using removal = vi.spyOn(DamagedFiles.prototype, 'removeIfReplaced').mockResolvedValue()
  await cluster.open(name)
  await log.deleteTopic('diary')
  for (const { log: own } of cluster.stores.values()) {
    const pending = () => own.confirm().then(() => own.status().pendingErasures)
    await expect.poll(pending).toBe(0)
  }
  expect(filesWith(cluster.path, 'Gretchen')).not.toEqual([])
  expect(await pollErasure(log, 0n)).toMatchObject({ erased: false })
  removal.mockRestore()
  await log.waitForErasure()
  expect(filesWith(cluster.path, 'Gretchen')).toEqual([])
})
