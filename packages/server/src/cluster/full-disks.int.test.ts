// A leader whose disk has too little space for appends, and how the others react.
import { expect, test } from 'vitest'
import { ClusteredStores } from '../../tests-support/clustered-stores.js'

test('appends continue on a member with disk space, and stop once none has any', async () => {
  await using cluster = await ClusteredStores.start()
  const { leader: first } = cluster
  const log = cluster.stores.get(first)!.forwardingLog!
  await log.append('orders', Buffer.from('first'))
  cluster.full.add(first)
  // The append waits for the next leader if it was not executed yet.
  await log.append('orders', Buffer.from('second'))
  await cluster.settled()
  const { leader: second, followers } = cluster
  expect(second).not.toBe(first)
  const { cluster: operations } = cluster.stores.get(second)!
  await expect
    .poll(() => operations.status().concerns)
    .toContain(`${first} would reject writes as the leader: its disk has 1 MiB free.`)
  await expect(operations.handOver(operations.status().epoch, { to: first })).rejects.toMatchObject(
    { code: 'GOETHE_INVALID_ARGUMENT' },
  )

  for (const name of [second, ...followers]) cluster.full.add(name)
  await expect
    .poll(() => operations.status().summary[1])
    .toMatch(/no other in-sync member has space/)
  expect(operations.status()).toMatchObject({ writable: false })
  const refused = log.append('orders', Buffer.from('third'))
  await expect(refused).rejects.toMatchObject({ code: 'GOETHE_READ_ONLY' })
  // Trimming still works, because it frees space.
  expect(await log.trim('orders', { before: 2 })).toMatchObject({ count: 1 })
})

test('a trim frees the space on each member without room, also after a restart', async () => {
  await using cluster = await ClusteredStores.start({ namedLeader: 'goethe-0' })
  const { log } = cluster.stores.get('goethe-0')!
  for (let count = 0; count < 8; count++) await log.append('orders', Buffer.alloc(900_000))
  await log.trim('orders', { before: 9 })
  await cluster.close('goethe-1')
  await cluster.open('goethe-1')
  for (const [name, { store }] of cluster.members) {
    expect(store.root.space!.bytes).toBeGreaterThan(7_000_000)
    cluster.full.add(name)
    await expect.poll(() => store.root.space!.bytes).toBeLessThan(1_000_000)
  }
})
