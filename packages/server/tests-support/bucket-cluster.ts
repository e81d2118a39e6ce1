/** A cluster in one process with a bucket in memory. The bucket's work in the background waits for a manual clock. */
import { rm } from 'node:fs/promises'
import { clusterBucket } from '@goethe/bucket'
import type { EventLog, LogBucket } from '@goethe/core'
import { isPackKey } from '@goethe/core/internal/level'
import { expect, vi } from 'vitest'
import { isOfLog } from '../../bucket/src/cluster/log-entries.js'
import { textOfKey } from '../../bucket/src/format/changes.js'
import type { Limits } from '../../bucket/src/options.js'
import type { Connection } from '../../bucket/tests-support/memory-objects.js'
import { type World, entriesIn } from '../../bucket/tests-support/world.js'
import { ClusteredStores } from './clustered-stores.js'

export const names = ['goethe-0', 'goethe-1', 'goethe-2']

type Options = Parameters<typeof ClusteredStores.begin>[0] & { bucketLimits?: Partial<Limits> }

export class BucketCluster implements AsyncDisposable {
  /** Decides the faults of all members' requests. */
  fault: (
    ...args: [...Parameters<Connection['fault']>, member: string]
  ) => ReturnType<Connection['fault']> = () => undefined
  /** False if the members that start from now on have no bucket. */
  hasBucket = true
  stores!: ClusteredStores
  readonly #world: World

  constructor(world: World) {
    this.#world = world
  }

  /** Starts the members, and does not wait for a log. */
  async begin({ bucketLimits, ...options }: Options = {}): Promise<void> {
    const { memory, place, clock } = this.#world
    this.stores = await ClusteredStores.begin({
      ...options,
      times: { heartbeatMs: 50, retryMs: 50, renewMs: 200, ...options.times },
      bucketOf: (name) => {
        const connection = memory.connect()
        connection.fault = (request) => this.fault(request, name)
        const limits = { ...bucketLimits }
        return this.hasBucket ? clusterBucket({ ...place(connection), limits }, clock) : undefined
      },
    })
  }

  async start(options?: Options): Promise<void> {
    await this.begin(options)
    await this.stores.settled()
  }

  /** The log of the leader. */
  get log(): EventLog & { bucket: LogBucket } {
    return this.stores.stores.get(this.stores.leader)!.log as unknown as EventLog & {
      bucket: LogBucket
    }
  }

  /** Waits for a check, while the bucket's time passes and the members do what a server has them do. */
  async until(check: () => unknown): Promise<void> {
    const step = (): unknown => {
      this.#world.time.advance(1000)
      for (const store of this.stores.stores.values()) void store.recover()
      return check()
    }
    await vi.waitFor(step, { timeout: 60_000, interval: 10 })
  }

  /** Moves the lead from a member to any other one, and resolves when that one leads. */
  async handOver(from = this.stores.leader): Promise<void> {
    const { members } = this.stores
    const { replica } = members.get(from)!.status
    await vi.waitFor(
      () => {
        if (members.get(from)!.status.replica.epoch === replica.epoch) members.get(from)!.handOver()
        const leaders = [...this.stores.stores.keys()].filter((name) => {
          const { role, epoch } = members.get(name)!.status.replica
          return role === 'leader' && epoch > replica.epoch
        })
        expect(leaders).toHaveLength(1)
      },
      { timeout: 60_000, interval: 10 },
    )
  }

  /** Stops members at once, without another request to the bucket, and empties their disks. */
  async loseDisks(...lost: string[]): Promise<void> {
    const { fault } = this
    this.fault = (request, name) => (lost.includes(name) ? 'refused' : fault(request, name))
    await Promise.all(lost.map((name) => this.stores.close(name)))
    for (const name of lost) await rm(this.stores.directoryOf(name), { recursive: true })
    this.fault = fault
  }

  /** The entries of a member, as `entriesIn` has them. */
  async entries(name = this.stores.leader): Promise<string[]> {
    const entries = await this.stores.members.get(name)!.store.level.iterator().all()
    return entries.flatMap(([key, value]) => {
      const text = textOfKey(key)
      const isLocal = isPackKey(text) || !isOfLog(key) || text.startsWith('!meta!erasure:')
      return isLocal ? [] : `${JSON.stringify(text)} ${Buffer.from(value).toString('base64')}`
    })
  }

  /** Flushes, and checks that a restore has the entries of the leader. The log may write by itself meanwhile. */
  async expectShipped(exceptKey?: string): Promise<void> {
    const compared = (entry: string): boolean => !entry.startsWith(`"${exceptKey}" `)
    for (;;) {
      const before = await this.entries()
      await this.log.bucket.flush()
      const restored = await entriesIn(await this.#world.restore())
      if (String(before) === String(await this.entries()))
        return expect(restored.filter(compared)).toEqual(before.filter(compared))
    }
  }

  async [Symbol.asyncDispose](): Promise<void> {
    this.fault = () => 'refused'
    await this.stores[Symbol.asyncDispose]()
  }
}
