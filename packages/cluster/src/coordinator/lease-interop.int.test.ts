// Tests how a member of the cluster and the elector of another program share a Lease.
import { randomUUID } from 'node:crypto'
import { writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { afterAll, describe, expect, it } from 'vitest'
import { tempFolder } from '../../../core/tests-support/temp-folder.js'
import { ClientGoElector } from '../../tests-support/client-go-elector.js'
import { ElectorProcess } from '../../tests-support/elector-process.js'
import type { Elector, ElectorOptions } from '../../tests-support/elector.js'
import { FakeApiServer } from '../../tests-support/fake-api-server.js'
import { MemberOnLease } from '../../tests-support/member-on-lease.js'
import { realCluster, removeObject } from '../../tests-support/real-cluster.js'
import type { ClusterAccess } from '../kubernetes/cluster-access.js'
import { KubernetesClient } from '../kubernetes/kubernetes-client.js'
import { leases } from '../kubernetes/resource.js'
import { LeaseCoordinator } from './lease-coordinator.js'
import type { Lease } from './lease-record.js'

/** A kind of elector, and how long it waits after the last change of a Lease before it takes it. */
interface ElectorKind {
  readonly waitsMs: number
  open(client: KubernetesClient, options: ElectorOptions): Elector
}

const fake = await FakeApiServer.start()
const folder = await tempFolder()
afterAll(async () => {
  await fake.stop()
  await folder[Symbol.asyncDispose]()
})

/** This elector waits for the lease duration of the holder, here that of the member. */
const standIn: ElectorKind = {
  waitsMs: 10_000,
  open: (client, options) => new ClientGoElector({ client, ...options }),
}

const fakeAccess = { server: fake.url, namespace: 'poets', readCredentials: async () => ({}) }
leaseInterop("the stand-in for client-go's elector on the fake API server", fakeAccess, standIn)
const cluster = await realCluster()
if (cluster !== undefined) {
  leaseInterop("the stand-in for client-go's elector on a real API server", cluster, standIn)
}

// The path of the program that `npm run kubernetes -- --client-go` builds.
const program = process.env['GOETHE_TEST_CLIENT_GO'] ?? ''
if (program !== '') {
  const onFake = join(folder.path, 'kubeconfig')
  await writeFile(onFake, kubeconfigOf(fakeAccess))
  leaseInterop("client-go's elector on the fake API server", fakeAccess, itself(onFake))
  const path = process.env['GOETHE_TEST_KUBECONFIG']
  if (cluster !== undefined && path !== undefined) {
    leaseInterop("client-go's elector on a real API server", cluster, itself(path))
  }
}

function leaseInterop(who: string, access: ClusterAccess, kind: ElectorKind): void {
  const { waitsMs } = kind

  /** One Lease, one client, and a clock that both sides share. */
  class Stage implements AsyncDisposable {
    readonly name = `goethe-interop-${randomUUID()}`
    readonly client = KubernetesClient.open(access)
    readonly coordinator = new LeaseCoordinator({ client: this.client, name: this.name })
    readonly member = new MemberOnLease(this.coordinator)
    #nowMs = 0
    readonly other = this.elector('other')

    elector(identity: string): Elector {
      return kind.open(this.client, { name: this.name, identity, nowMs: () => this.#nowMs })
    }

    /** Both run: the member in steps of 500 ms, the elector every two seconds. */
    async pass(ms: number): Promise<void> {
      for (let passedMs = 0; passedMs < ms; passedMs += 2_000) {
        await this.passWithout(2_000)
        await this.member.pass(2_000)
      }
    }

    /**
     * Only the member runs. It reads the Lease every three seconds, so it notices changes that
     * late.
     */
    async passAlone(ms: number): Promise<void> {
      this.#nowMs += ms
      await this.member.pass(ms)
    }

    /** Only the elector runs, as if the member hung or had lost its network. */
    async passWithout(ms: number): Promise<void> {
      for (let passedMs = 0; passedMs < ms; passedMs += 2_000) {
        this.#nowMs += 2_000
        await this.other.tryAcquireOrRenew()
      }
    }

    async lease(): Promise<Lease> {
      return (await this.client.get<Lease>(leases, this.name))!
    }

    async [Symbol.asyncDispose](): Promise<void> {
      await this.other.close()
      await removeObject(this.client, leases, this.name)
      await this.coordinator.close()
      await this.client.close()
    }
  }

  /** Returns a stage on which the member leads and has renewed the Lease a few times. */
  async function led(): Promise<Stage> {
    const stage = new Stage()
    await stage.member.pass(1_000)
    await stage.pass(20_000)
    expect(stage.member.status).toMatchObject({ role: 'leader', epoch: 1 })
    return stage
  }

  describe(`a member's Lease, for ${who}`, () => {
    it('is held as long as the member renews it', async () => {
      await using stage = await led()
      await stage.pass(60_000)
      expect(stage.other.isLeader).toBe(false)
      expect(stage.other.holder).toBe('a')
      expect(stage.member.status.role).toBe('leader')
    })

    it('has all fields that an elector writes, and keeps its acquireTime', async () => {
      await using stage = await led()
      const { spec } = await stage.lease()
      expect(Object.keys(spec!).sort()).toEqual([
        'acquireTime',
        'holderIdentity',
        'leaseDurationSeconds',
        'leaseTransitions',
        'renewTime',
      ])
      expect(spec!.leaseDurationSeconds).toBe(10)
      await stage.pass(10_000)
      const later = (await stage.lease()).spec!
      expect(later.acquireTime).toBe(spec!.acquireTime)
      expect(Date.parse(later.renewTime!)).toBeGreaterThan(Date.parse(spec!.renewTime!))
    })

    it('is taken over only after it has not changed for the lease duration', async () => {
      await using stage = await led()
      await stage.passWithout(waitsMs - 2_000)
      expect(stage.other.isLeader).toBe(false)
      await stage.passWithout(4_000)
      expect(stage.other.isLeader).toBe(true)
      const { spec, metadata } = await stage.lease()
      expect(spec).toMatchObject({ holderIdentity: 'other', leaseTransitions: 2 })
      // The annotations still name the in-sync set.
      expect(metadata.annotations).toMatchObject({
        'goethe.typusomega.io/epoch': '1',
        'goethe.typusomega.io/in-sync': 'a a/1',
      })
    })

    it('is free when the member has given up the lead', async () => {
      await using stage = await led()
      stage.member.replica.step({ type: 'stop' })
      await stage.member.pass(3_000)
      expect((await stage.lease()).spec!.holderIdentity ?? '').toBe('')
      expect(await stage.other.tryAcquireOrRenew()).toBe(true)
    })
  })

  describe(`a member's Lease that was taken over by ${who}`, () => {
    async function lost(): Promise<Stage> {
      const stage = await led()
      await stage.passWithout(waitsMs + 2_000)
      expect(stage.other.isLeader).toBe(true)
      return stage
    }

    it('makes the member give up the lead', async () => {
      await using stage = await lost()
      await stage.pass(4_000)
      expect(stage.member.status).toMatchObject({
        role: 'candidate',
        epoch: 2,
        problem:
          'the record belongs to "other", which is no member of this cluster: the members wait until ' +
          'the record is unchanged for 15 s',
      })
    })

    it('is left alone as long as it is renewed', async () => {
      await using stage = await lost()
      await stage.pass(120_000)
      expect(stage.other.isLeader).toBe(true)
      expect(stage.member.status.role).toBe('candidate')
      const { spec } = await stage.lease()
      expect(spec).toMatchObject({ holderIdentity: 'other', leaseTransitions: 2 })
    })

    it('is taken back with an epoch above both counts after a long silence', async () => {
      await using stage = await lost()
      await stage.pass(4_000)
      await stage.passAlone(12_000)
      expect(stage.member.status.role).toBe('candidate')
      await stage.passAlone(16_000)
      expect(stage.member.status).toMatchObject({ role: 'leader', epoch: 3, problem: undefined })
      expect(await stage.lease()).toMatchObject({
        metadata: {
          annotations: {
            'goethe.typusomega.io/epoch': '3',
            'goethe.typusomega.io/leader': 'a',
            'goethe.typusomega.io/in-sync': 'a a/1',
          },
        },
        spec: { holderIdentity: 'a', leaseTransitions: 3, leaseDurationSeconds: 10 },
      })
      // The elector notices the change and waits again.
      expect(await stage.other.tryAcquireOrRenew()).toBe(false)
      expect(stage.other.isLeader).toBe(false)
    })

    it('is taken back at once if the elector has released it', async () => {
      await using stage = await lost()
      await stage.pass(4_000)
      expect(await stage.other.release()).toBe(true)
      await stage.passAlone(8_000)
      expect(stage.member.status).toMatchObject({ role: 'leader', epoch: 3 })
    })

    it('can change hands several times', async () => {
      await using stage = await lost()
      for (let round = 1; round < 4; round++) {
        await stage.pass(4_000)
        await stage.passAlone(30_000)
        expect(stage.member.status).toMatchObject({ role: 'leader', epoch: 1 + 2 * round })
        await stage.passWithout(waitsMs + 4_000)
        expect(stage.other.isLeader).toBe(true)
        expect((await stage.lease()).spec!.leaseTransitions).toBe(2 + 2 * round)
      }
    })

    it('is not taken back by a member that is not in sync', async () => {
      await using stage = await lost()
      const lease = await stage.lease()
      const name = 'goethe.typusomega.io/in-sync'
      const annotations = { ...lease.metadata.annotations, [name]: 'b b/1' }
      const metadata = { ...lease.metadata, annotations }
      await stage.client.replace(leases, { ...lease, metadata })
      await stage.passAlone(60_000)
      expect(stage.member.status.role).toBe('candidate')
      expect((await stage.lease()).spec!.holderIdentity).toBe('other')
    })
  })

  describe(`a Lease that was created by ${who}`, () => {
    it('is never taken by a member', async () => {
      await using stage = new Stage()
      expect(await stage.other.tryAcquireOrRenew()).toBe(true)
      await expect(stage.coordinator.read()).rejects.toMatchObject({ code: 'GOETHE_CORRUPT' })
      expect((await stage.lease()).spec).toMatchObject({
        holderIdentity: 'other',
        leaseTransitions: 0,
      })
    })
  })
}

/** The client-go version that is built waits for its own lease duration, not for the holder's. */
function itself(kubeconfig: string): ElectorKind {
  return {
    waitsMs: 15_000,
    open: (_client, options) => new ElectorProcess(program, kubeconfig, options),
  }
}

function kubeconfigOf({ server, namespace }: ClusterAccess): string {
  return JSON.stringify({
    apiVersion: 'v1',
    kind: 'Config',
    'current-context': 'here',
    clusters: [{ name: 'here', cluster: { server } }],
    contexts: [{ name: 'here', context: { cluster: 'here', user: 'nobody', namespace } }],
    users: [{ name: 'nobody', user: {} }],
  })
}
