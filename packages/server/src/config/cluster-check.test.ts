import { describe, expect, it } from 'vitest'
import { readConfig } from './read-config.js'
import { ConfigError } from './config-error.js'

const three = ['goethe-0=a:1', 'goethe-1=b:1', 'goethe-2=c:1']

function problemsOf(cluster: object): readonly string[] {
  const settings = { member: 'goethe-1', secretFile: 'secret', ...cluster }
  try {
    readConfig({ file: { path: 'goethe.yaml', text: JSON.stringify({ cluster: settings }) } })
  } catch (error) {
    if (error instanceof ConfigError) return error.problems
    throw error
  }
  return []
}

const named = (cluster: object) =>
  problemsOf({ mode: 'static', leader: 'goethe-0', peers: three, ...cluster })

describe('a configured leader', () => {
  it('needs a list of all members, and a majority of them that store each write', () => {
    expect(named({})).toEqual([])
    expect(named({ minInSync: 3 })).toEqual([])
    expect(named({ peers: ['goethe-1=b:1'], leader: 'goethe-1', minInSync: 1 })).toEqual([])
  })

  it('is refused if fewer than a majority must store each write', () => {
    expect(named({ minInSync: 1 })).toEqual([
      expect.stringMatching(
        /^cluster\.minInSync is 1, .* a majority of the 3 members .* set 2, or up to 3$/,
      ),
    ])
    const four = [...three, 'goethe-3=d:1']
    expect(named({ peers: four })).toEqual([expect.stringContaining('set 3, or up to 4')])
    expect(named({ minInSync: 4 })).toEqual([expect.stringContaining('minInSync is 4')])
  })

  it('must be a member, and so must this server', () => {
    expect(named({ leader: undefined })).toEqual([
      'cluster.leader is missing: set it to the name of the leader, the same on all members',
    ])
    expect(named({ leader: 'goethe-7' })).toEqual([
      'cluster.leader is goethe-7, which is not a member: cluster.peers lists goethe-0, goethe-1, goethe-2',
    ])
    expect(named({ member: 'goethe-7' })).toEqual([
      expect.stringContaining('cluster.member is goethe-7, which is not a member'),
    ])
  })

  it('is refused if the number of members is unknown', () => {
    expect(named({ peers: [] })).toEqual([
      'cluster.peers is empty: list all members, including this one',
    ])
    expect(named({ dns: 'goethe.example.org' })).toEqual([
      expect.stringContaining('needs a fixed number of members'),
    ])
    expect(named({ peers: [...three, 'goethe-0=e:1'], minInSync: 3 })).toEqual([
      'cluster.peers lists a member twice: goethe-0, goethe-1, goethe-2, goethe-0',
    ])
  })

  it('is refused if the members elect the leader', () => {
    const etcd = { mode: 'etcd', etcdEndpoints: ['http://127.0.0.1:2379'], peers: three }
    expect(problemsOf(etcd)).toEqual([])
    expect(problemsOf({ ...etcd, leader: 'goethe-0' })).toEqual([
      expect.stringContaining('with cluster.mode etcd the members elect the leader'),
    ])
  })
})

it('lets a cluster have a bucket, but neither wait for it nor follow it', () => {
  const cluster = {
    mode: 'static',
    leader: 'goethe-0',
    member: 'goethe-1',
    peers: three,
    secretFile: 'secret',
  }
  const url = 's3://company/orders'
  const read = (settings: object) => () =>
    readConfig({ file: { path: 'goethe.yaml', text: JSON.stringify({ cluster, ...settings }) } })
  expect(read({ bucket: { url } })).not.toThrow()
  expect(read({ bucket: { url }, durability: 'bucket' })).toThrow(
    'durability is bucket, but a cluster',
  )
  expect(read({ bucket: { url, replica: true } })).toThrow('bucket.replica is set, but a member')
})
