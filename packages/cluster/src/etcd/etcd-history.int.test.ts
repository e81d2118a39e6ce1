import { Metadata, status } from '@grpc/grpc-js'
import { describe, expect, it, onTestFinished, vi } from 'vitest'
import { EtcdProcess, hasEtcd } from '../../tests-support/etcd-process.js'
import { sample } from '../../tests-support/record-samples.js'
import { EtcdCoordinator } from '../coordinator/etcd-coordinator.js'
import { EtcdClient, type EtcdOptions } from './etcd-client.js'
import { EtcdFailure } from './etcd-failure.js'
import { EtcdHistory } from './etcd-history.js'
import { compaction } from './etcd-methods.js'

const limits = { kept: 5n, piledUp: 20n }
const endpointsOf = ({ port }: EtcdProcess): string[] => [`http://127.0.0.1:${port}`]

async function put(etcd: EtcdProcess, key: string, times = 1): Promise<void> {
  for (let done = 0; done < times; done++)
    await etcd.post('kv/put', { key: btoa(key), value: btoa('a') })
}

function hasRevision(etcd: EtcdProcess, revision: number): Promise<boolean> {
  return etcd.post('kv/range', { key: btoa('goethe'), revision }).then(
    () => true,
    (error: Error) => (error.message.includes('compacted') ? false : Promise.reject(error)),
  )
}

function clientOf(etcd: EtcdProcess, more?: Partial<EtcdOptions>): EtcdClient {
  const client = new EtcdClient({ endpoints: endpointsOf(etcd), ...more })
  onTestFinished(() => client.close())
  return client
}

/** Does what a new leader does after its first write, and resolves with what it reports. */
async function maintain(client: Pick<EtcdClient, 'call'>): Promise<string[]> {
  const reasons: string[] = []
  const report = (reason: string): void => void reasons.push(reason)
  await new EtcdHistory(client, Buffer.from('goethe'), report, limits).written(100n)
  return reasons
}

describe.skipIf(!hasEtcd)('the history of the record in etcd', () => {
  it('is compacted by a coordinator, whose token and watch stay valid', async () => {
    await using etcd = await EtcdProcess.start()
    const coordinator = new EtcdCoordinator({ endpoints: endpointsOf(etcd) })
    onTestFinished(() => coordinator.close())
    await Promise.all(Array.from({ length: 40 }, () => put(etcd, 'goethe', 50)))
    const onChange = vi.fn<() => void>()
    coordinator.watch(onChange)
    await expect.poll(() => onChange.mock.calls.length).toBeGreaterThan(0)
    expect(await coordinator.change('2001', sample())).toEqual({
      outcome: 'changed',
      token: '2002',
    })
    await expect.poll(() => hasRevision(etcd, 1001)).toBe(false)
    expect(await hasRevision(etcd, 1002)).toBe(true)
    onChange.mockClear()
    expect((await coordinator.change('2001', sample())).outcome).toBe('refused')
    expect((await coordinator.change('2002', sample())).outcome).toBe('changed')
    await expect.poll(() => onChange.mock.calls.length).toBeGreaterThan(0)
  }, 60_000)

  it('is compacted again and again, also after the record was deleted and created anew', async () => {
    await using etcd = await EtcdProcess.start()
    await put(etcd, 'goethe')
    await etcd.post('kv/deleterange', { key: btoa('goethe') })
    const history = new EtcdHistory(clientOf(etcd), Buffer.from('goethe'), undefined, limits)
    for (let revision = 4n; revision <= 30n; revision++) {
      await put(etcd, 'goethe')
      await history.written(revision)
    }
    expect([await hasRevision(etcd, 20), await hasRevision(etcd, 25)]).toEqual([false, true])
  })

  it.each(['before', 'after'])(
    'stays if another key was written %s its creation, and is reported once it piles up',
    async (when) => {
      await using etcd = await EtcdProcess.start()
      const client = clientOf(etcd)
      if (when === 'after') await put(etcd, 'goethe')
      await put(etcd, 'other', 2)
      await put(etcd, 'goethe', 12)
      expect(await maintain(client)).toEqual([])
      await put(etcd, 'goethe', 12)
      expect(await maintain(client)).toEqual([expect.stringContaining('other keys')])
      expect(await hasRevision(etcd, 2)).toBe(true)

      await etcd.post('kv/compaction', { revision: 20 })
      const connection = client.endpoint.client
      expect(await maintain(client)).toEqual([])
      expect(client.endpoint.client).toBe(connection)
    },
  )

  it('stays if the user cannot see whether earlier keys exist', async () => {
    await using etcd = await EtcdProcess.start()
    await put(etcd, 'other')
    await put(etcd, 'goethe', 24)
    const user = { name: 'wolfgang', password: 'faust' }
    const perm = { permType: 'READWRITE', key: btoa('goethe') }
    await etcd.post('auth/user/add', { name: 'root', password: 'r' })
    await etcd.post('auth/user/grant', { user: 'root', role: 'root' })
    await etcd.post('auth/role/add', { name: 'goethe' })
    await etcd.post('auth/role/grant', { name: 'goethe', perm })
    await etcd.post('auth/user/add', user)
    await etcd.post('auth/user/grant', { user: user.name, role: 'goethe' })
    await etcd.post('auth/enable', {})
    expect(await maintain(clientOf(etcd, { user }))).toEqual([
      expect.stringContaining('other keys'),
    ])
  })

  it('is reported if etcd denies the compaction', async () => {
    await using etcd = await EtcdProcess.start()
    await put(etcd, 'goethe', 24)
    const client = clientOf(etcd)
    // Not every version of etcd checks a permission for it.
    const denial = {
      code: status.PERMISSION_DENIED,
      details: 'etcdserver: permission denied',
      metadata: new Metadata(),
    }
    const call: EtcdClient['call'] = (method, request) =>
      method.path === compaction.path
        ? Promise.reject(EtcdFailure.of('etcd', Object.assign(new Error(denial.details), denial)))
        : client.call(method, request)
    expect(await maintain({ call })).toEqual([expect.stringContaining('does not allow')])
  })
})
