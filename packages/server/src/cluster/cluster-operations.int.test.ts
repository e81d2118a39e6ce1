/** Operators' commands to members with real disks and sockets. */
import { describe, expect, it } from 'vitest'
import { ClusteredStores } from '../../tests-support/clustered-stores.js'

describe('an operator', () => {
  it('removes a member, adds it again, and changes how many must be in sync', async () => {
    await using cluster = await ClusteredStores.start()
    const { leader } = cluster
    const { cluster: operations } = cluster.stores.get(leader)!
    const name = [...cluster.stores.keys()].find((one) => one !== leader)!
    await operations.removeMember(name)
    expect(operations.status().inSync).not.toContain(name)
    expect(operations.status().summary).toContain(`An operator removed ${name}.`)
    const removed = () => cluster.stores.get(name)!.state
    await expect.poll(removed).toMatchObject({
      type: 'catching-up',
      reason: expect.stringContaining('an operator removed this store'),
    })
    // Two members are left, so the cluster cannot require three.
    await expect(operations.setMinInSync(3)).rejects.toMatchObject({
      code: 'GOETHE_INVALID_ARGUMENT',
      message:
        'The cluster could not accept writes: in sync 2 of 3 needed. Choose a lower number, or add members first',
    })
    await operations.addMember(name)
    await cluster.settled()
    expect(operations.status().summary).not.toContain(`An operator removed ${name}.`)
    await operations.setMinInSync(3)
    expect(operations.status()).toMatchObject({ minInSync: 3, writable: true })
    // All members were started with cluster.minInSync 2.
    expect(operations.status().summary.at(-1)).toContain('goethe cluster min-in-sync 2')
    await operations.setMinInSync(1)
    expect(operations.status()).toMatchObject({ minInSync: 1, inSync: { length: 3 } })
  })
})
