// A member whose disk fails, and the log that it serves meanwhile.
import { join } from 'node:path'
import {
  ClusterMember,
  CoordinatorMemory,
  type ReplicaListener,
  StaticDiscovery,
  memberDatabase,
} from '@goethe/cluster'
import { EventLog, GoetheError, systemClock } from '@goethe/core'
import { expect, test, vi } from 'vitest'
import { ClusteredStores } from '../../tests-support/clustered-stores.js'
import { tempFolder } from '../../tests-support/temp-folder.js'
import { createLogger } from '../observe/log-writer.js'
import { ClusteredStore } from './clustered-store.js'

/**
 * Opens the store of a cluster with one member. Each reopening fails with the next of `failures`,
 * and each write with the next of `refusals`, until none is left.
 */
async function openStore(folder: string, failures: Error[], refusals: Error[] = []) {
  const memory = new CoordinatorMemory()
  const opened: ReplicaListener[] = []
  const logger = createLogger({ level: 'error', format: 'json' }, { write: () => undefined })
  const store = await ClusteredStore.open({
    open: async (listener) => {
      const failure = opened.length > 0 ? failures.shift() : undefined
      if (failure !== undefined) throw failure
      const member = await ClusterMember.open({
        directory: join(folder, 'goethe-0'),
        database: memberDatabase,
        member: 'goethe-0',
        address: 'goethe-0.test:1337',
        peers: { host: '127.0.0.1', port: 0 },
        security: { secrets: ['the secret of one'] },
        minInSync: 1,
        coordinator: memory.coordinator(),
        discovery: new StaticDiscovery(['goethe-0=127.0.0.1:1339']),
        listener,
        onProblem: () => undefined,
      })
      opened.push(listener)
      return refusing(member, refusals)
    },
    logOptions: {},
    guard: { canReopen: true, reason: undefined, refusal: () => undefined },
    admission: { bytes: () => () => undefined },
    forward: true,
    logger,
    clock: systemClock(),
    retryDelayMs: 100,
  })
  return { store, opened }
}

function refusing(member: ClusterMember, refusals: Error[]): ClusterMember {
  const propose = member.replication.propose.bind(member.replication)
  member.replication.propose = (operations) => {
    const refusal = refusals.shift()
    return refusal === undefined ? propose(operations) : Promise.reject(refusal)
  }
  return member
}

const isOpen = (store: ClusteredStore) => expect.poll(() => store.state.type).toBe('open')

test('a member whose disk keeps failing is reopened once the disk works', async () => {
  await using folder = await tempFolder()
  const failures = [new Error('IO error: Input/output error'), new Error('IO error: once more')]
  const { store, opened } = await openStore(folder.path, failures)
  try {
    await isOpen(store)
    await store.log.append('orders', Buffer.from('first'))
    opened[0]!.onHalt('the journal could not be written', true)
    for (let times = 0; times < 2; times++) {
      await store.recover()
      expect(store.state.type).toBe('failed')
    }
    await store.recover()
    await isOpen(store)
    expect(await store.log.read('orders').toArray()).toHaveLength(1)
  } finally {
    await store.close(0)
  }
})

test('a leader whose log could not be created tries again', async () => {
  await using folder = await tempFolder()
  const refusals = [new GoetheError('GOETHE_UNAVAILABLE', 'goethe-1 does not acknowledge')]
  const { store } = await openStore(folder.path, [], refusals)
  try {
    await expect.poll(() => refusals).toHaveLength(0)
    await store.recover()
    expect(store.state.type).toBe('open')
    await store.log.append('orders', Buffer.from('first'))
  } finally {
    await store.close(0)
  }
})

test('a member is reopened once, however often this is requested meanwhile', async () => {
  await using folder = await tempFolder()
  const { store, opened } = await openStore(folder.path, [])
  try {
    opened[0]!.onHalt('the journal could not be written', true)
    await Promise.all([store.recover(), store.recover(), store.recover()])
    expect(opened).toHaveLength(2)
  } finally {
    await store.close(0)
  }
})

test('a member whose disk proves to be damaged is not reopened', async () => {
  await using folder = await tempFolder()
  const failures = [new GoetheError('GOETHE_CORRUPT', 'The journal is damaged')]
  const { store, opened } = await openStore(folder.path, failures)
  try {
    opened[0]!.onHalt('the journal could not be written', true)
    await store.recover()
    await store.recover()
    expect(opened).toHaveLength(1)
    expect(store.state.type).toBe('failed')
  } finally {
    await store.close(0)
  }
})

test('a log accepts no more writes once its member leads in a new epoch', async () => {
  await using folder = await tempFolder()
  const { store, opened } = await openStore(folder.path, [])
  try {
    await isOpen(store)
    await store.log.append('orders', Buffer.from('first'))
    const late = store.log.append('orders', Buffer.from('on what another leader has changed'))
    // Before the append starts, another member has led, and then this one again.
    opened[0]!.onFollow()
    opened[0]!.onLead(3)
    await expect(late).rejects.toMatchObject({ code: 'GOETHE_UNAVAILABLE' })
    await isOpen(store)
    expect(await store.log.read('orders').toArray()).toHaveLength(1)
    await store.log.append('orders', Buffer.from('second'))
  } finally {
    await store.close(0)
  }
})

test('an import continues while the store checks whether the log has failed', async () => {
  await using folder = await tempFolder()
  await using other = await tempFolder()
  const chunks: Uint8Array[] = []
  const from = await openStore(other.path, [])
  try {
    await isOpen(from.store)
    await from.store.log.append('orders', Buffer.from('first'))
    await from.store.log.exportTo((chunk: Uint8Array) => void chunks.push(chunk.slice()))
  } finally {
    await from.store.close(0)
  }
  const { store } = await openStore(folder.path, [])
  async function* looking(bytes: Buffer) {
    for (const [index] of bytes.entries()) {
      yield bytes.subarray(index, index + 1)
      await store.recover()
    }
  }
  try {
    await isOpen(store)
    const { events } = await store.log.importFrom(looking(Buffer.concat(chunks)))
    expect(events).toBe(1)
    await store.log.append('orders', Buffer.from('second'))
    expect(await store.log.read('orders').toArray()).toHaveLength(2)
  } finally {
    await store.close(0)
  }
})

test.for(['GOETHE_READ_FAILED', 'GOETHE_INVALID_STORE'] as const)(
  'a follower opens its log again after %s, without a further write',
  async (code) => {
    await using folder = await tempFolder()
    const { store, opened } = await openStore(folder.path, [])
    try {
      await isOpen(store)
      await store.log.append('orders', 'first')
      using open = vi
        .spyOn(EventLog, 'open')
        .mockRejectedValueOnce(new GoetheError(code, 'Not now'))
      opened[0]!.onFollow()
      await store.recover()
      expect(open).toHaveBeenCalledTimes(2)
      expect(await store.log.read('orders').toArray()).toHaveLength(1)
    } finally {
      await store.close(0)
    }
  },
)

test('a leader closes although a write waits for followers that are gone', async () => {
  await using cluster = await ClusteredStores.start()
  const { leader, followers } = cluster
  const { log } = cluster.stores.get(leader)!
  await Promise.all(followers.map((name) => cluster.close(name)))
  const failure = log.append('orders', 'last').catch(({ code }: GoetheError) => code)
  await cluster.close(leader)
  // On a slow machine the leader misses its followers first, and refuses the append.
  expect(['GOETHE_OUTCOME_UNKNOWN', 'GOETHE_UNAVAILABLE']).toContain(await failure)
})
