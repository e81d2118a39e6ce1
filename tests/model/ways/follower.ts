import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { setTimeout } from 'node:timers/promises'
import { ClusterMember, CoordinatorMemory, StaticDiscovery } from '@goethe/cluster'
import { systemClock } from '@goethe/core'
import { logDatabase } from '@goethe/store'
import { freePorts } from '../../../packages/core/tests-support/free-ports.js'
import { ClusteredStore } from '../../../packages/server/src/cluster/clustered-store.js'
import { createLogger } from '../../../packages/server/src/observe/log-writer.js'
import type { ServedLog } from '../../../packages/server/src/store/served-log.js'
import { filesIn } from './files.js'
import type { Way, WayOptions } from './way.js'

const names = ['goethe-0', 'goethe-1', 'goethe-2']

/** As a server opens it, but with small segments. */
const database = { prefix: '!store!', isLocked: true, segmentBytes: 32_768 }

// With `tickMsMax`, members do not suspect each other when this process was paused.
const times = {
  heartbeatMs: 50,
  electionTimeoutMs: 500,
  replicaTimeoutMs: 60_000,
  tickMsMax: 50,
  renewMs: 100,
  retryMs: 50,
}

/**
 * A follower in a cluster of three, which forwards writes to the leader. The leader stops in the middle
 * of calls, and may come back with an empty disk.
 */
export class FollowerWay implements Way {
  readonly directory = mkdtempSync(join(tmpdir(), 'goethe-model-'))
  log!: ServedLog
  /** Only the leader has consumers and takes imports. */
  forConsumers!: ServedLog
  forTransfers!: ServedLog
  readonly #stores = new Map<string, ClusteredStore>()
  readonly #members = new Map<string, ClusterMember>()
  #coordinator = new CoordinatorMemory()
  #ports: number[] = []
  #leader = ''
  #hasRestarted = false
  #recovery: NodeJS.Timeout | undefined

  constructor(private readonly options: WayOptions) {}

  get members(): ServedLog[] {
    return [...this.#stores.values()].map(({ log }) => log)
  }

  get state(): unknown {
    return Array.from(this.#stores, ([name, { state }]) => ({ name, ...state }))
  }

  catchUp(): Promise<void> {
    return this.log.confirm()
  }

  async interrupt(): Promise<void> {
    await this.#stop(this.#leader)
    if (this.options.random.chance(0.5))
      rmSync(join(this.directory, this.#leader), { recursive: true })
    // At once, because an erasure waits for all members.
    await this.#start(this.#leader)
    this.#hasRestarted = true
  }

  async storedBytes(): Promise<[string, Buffer][]> {
    return filesIn(this.directory)
  }

  async reopen(how?: 'empty'): Promise<void> {
    if (how === 'empty') {
      await this.close()
      this.#coordinator = new CoordinatorMemory()
      this.#ports = await freePorts(names.length)
      // A server does this with each check of its disk.
      this.#recovery = setInterval(() => {
        for (const store of this.#stores.values()) void store.recover()
      }, 1000)
    } else if (!this.#hasRestarted) await this.#stop(this.options.random.pick(names))
    this.#hasRestarted = false
    for (const name of names) if (!this.#stores.has(name)) await this.#start(name)
    while (!this.#isSettled()) await setTimeout(5)
    this.#leader = this.#inState('open')[0]!
    this.forConsumers = this.forTransfers = this.#stores.get(this.#leader)!.log
    this.log = this.#stores.get(
      this.options.random.pick(this.#inState('following')),
    )!.forwardingLog!
  }

  async close(): Promise<void> {
    clearInterval(this.#recovery)
    await Promise.all(names.map((name) => this.#stop(name)))
    rmSync(this.directory, { recursive: true, force: true })
  }

  #inState(type: string): string[] {
    return names.filter((name) => this.#stores.get(name)!.state.type === type)
  }

  #isSettled(): boolean {
    const [leader] = this.#inState('open')
    if (leader === undefined || this.#inState('following').length < 2) return false
    return [...this.#members.values()].every(({ status: { replica } }) => {
      return replica.leader === leader && replica.inSync.length === names.length
    })
  }

  async #stop(name: string): Promise<void> {
    await this.#stores.get(name)?.close(0)
    this.#stores.delete(name)
  }

  async #start(name: string): Promise<void> {
    const peers = names.map((one, at) => `${one}=127.0.0.1:${this.#ports[at]}`)
    const store = await ClusteredStore.open({
      open: async (listener) => {
        const member = await ClusterMember.open({
          directory: join(this.directory, name),
          database: (path) => logDatabase(path, database),
          member: name,
          address: `${name}.test:1337`,
          peers: { host: '127.0.0.1', port: this.#ports[names.indexOf(name)]! },
          security: { secrets: ['the secret of these three'] },
          minInSync: 2,
          coordinator: this.#coordinator.coordinator(),
          discovery: new StaticDiscovery(peers),
          listener,
          times,
          onProblem: () => undefined,
        })
        this.#members.set(name, member)
        return member
      },
      // All members need the same interval.
      logOptions: { ...this.options.logOptions(), index: { interval: '1m' } },
      guard: { canReopen: true, reason: undefined, refusal: () => undefined },
      admission: { bytes: () => () => undefined },
      forward: true,
      logger: createLogger({ level: 'silent', format: 'json' }),
      clock: systemClock(),
      retryDelayMs: 20,
    })
    this.#stores.set(name, store)
  }
}
