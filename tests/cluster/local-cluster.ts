/**
 * Runs a cluster on this machine: built servers in their own processes, with a real etcd or a named
 * leader.
 */
import { mkdir, rm, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { type ClusterStatus, connect } from '@goethe/client'
import { type TempFolder, tempFolder } from '../../packages/core/tests-support/temp-folder.js'
import { EtcdProcess, hasEtcd } from '../../packages/cluster/tests-support/etcd-process.js'
import { freePorts } from '../../packages/core/tests-support/free-ports.js'
import { type ServerProcess, startServerProcess } from '../server/server-process.js'

/** Without Debian's package etcd-server, the tests of clusters are skipped. */
export { hasEtcd }

/** A running member. */
export interface Member {
  readonly name: string
  readonly data: string
  /** `goethe://host:port`. Stays the same after a restart. */
  readonly address: string
  /** `http://host:port`. Stays the same after a restart. */
  readonly url: string
  /** The running server. */
  readonly server: ServerProcess
}

interface Place {
  readonly name: string
  readonly data: string
  readonly grpcPort: number
  readonly httpPort: number
  readonly peerPort: number
}

export class LocalCluster implements AsyncDisposable {
  /** Undefined if the configuration names the leader. */
  readonly #etcd: EtcdProcess | undefined
  /**
   * The leader that the configuration names. A change applies to members that are started after it.
   */
  namedLeader: string | undefined
  readonly #folder: TempFolder
  readonly #places: readonly Place[]
  readonly #servers = new Map<string, ServerProcess>()
  #options: ClusterOptions = {}

  private constructor(keeper: EtcdProcess | string, folder: TempFolder, places: readonly Place[]) {
    this.#etcd = typeof keeper === 'string' ? undefined : keeper
    this.namedLeader = typeof keeper === 'string' ? keeper : undefined
    this.#folder = folder
    this.#places = places
  }

  /**
   * Starts three members, and resolves once one of them leads and the others are in sync. They use
   * etcd to elect the leader, unless `namedLeader` is given.
   */
  static async start(options: ClusterOptions = {}): Promise<LocalCluster> {
    const folder = await tempFolder()
    const ports = await freePorts(9)
    const places = [0, 1, 2].map((index) => ({
      name: `goethe-${index}`,
      data: join(folder.path, `goethe-${index}`),
      grpcPort: ports[index]!,
      httpPort: ports[3 + index]!,
      peerPort: ports[6 + index]!,
    }))
    await writeFile(join(folder.path, 'secret'), 'the secret of these three')
    const keeper = options.namedLeader ?? (await EtcdProcess.start())
    const cluster = new LocalCluster(keeper, folder, places)
    cluster.#options = options
    try {
      await Promise.all(places.map(({ name }) => cluster.run(name)))
      await cluster.allInSync()
      return cluster
    } catch (error) {
      await cluster[Symbol.asyncDispose]()
      throw error
    }
  }

  /** Throws if the cluster has a named leader instead of etcd. */
  get etcd(): EtcdProcess {
    if (this.#etcd === undefined) throw new Error('This cluster has no etcd')
    return this.#etcd
  }

  get names(): readonly string[] {
    return this.#places.map(({ name }) => name)
  }

  /** The running members. */
  get members(): readonly Member[] {
    return this.names.filter((name) => this.#servers.has(name)).map((name) => this.get(name))
  }

  /** The addresses of all members, for clients. */
  get addresses(): readonly string[] {
    return this.#places.map(({ grpcPort }) => `goethe://127.0.0.1:${grpcPort}`)
  }

  /** Returns a member. Throws if it is not running. */
  get(name: string): Member {
    const server = this.#servers.get(name)
    if (server === undefined) throw new Error(`${name} does not run`)
    const { data, address, url } = server
    return { name, data, address, url, server }
  }

  /** Starts a member with its folder and ports, and resolves once it answers. */
  async run(name: string, options: MemberOptions = {}): Promise<Member> {
    const { data, grpcPort, httpPort } = this.#place(name)
    await mkdir(data, { recursive: true })
    const args = await this.#arguments(name, options)
    const { main, environment = {} } = { ...this.#options, ...options }
    const server = await startServerProcess({ main, data, grpcPort, httpPort, args, environment })
    this.#servers.set(name, server)
    return this.get(name)
  }

  /**
   * Sends a signal, and resolves once the member has ended. Throws if SIGTERM does not lead to exit
   * code 0.
   */
  async end(name: string, signal: 'SIGKILL' | 'SIGTERM'): Promise<void> {
    const { server } = this.get(name)
    server.kill(signal)
    const { code } = await server.ended
    this.#servers.delete(name)
    if (signal === 'SIGTERM' && code !== 0) {
      throw new Error(`${name} ended with ${code}:\n${server.stderr}`)
    }
  }

  /** Deletes the data of a member that is not running. */
  async emptyDisk(name: string): Promise<void> {
    await rm(this.#place(name).data, { recursive: true })
  }

  /** Returns what a member reports about the cluster. Waits until it answers. */
  async status(name: string): Promise<ClusterStatus> {
    for (;;) {
      const answer = await answerOf(this.get(name), 'cluster')
      if (answer !== undefined) return answer as ClusterStatus
      await soon()
    }
  }

  /**
   * Waits until the exports of all members are equal byte for byte, including events and cursors.
   * Returns the bytes.
   */
  async contents(): Promise<Buffer> {
    for (;;) {
      const [first, ...others] = await Promise.all(this.members.map((member) => exported(member)))
      if (others.every((other) => other.equals(first!))) return first!
      await soon()
    }
  }

  /** Waits until a member other than `except` accepts writes, and returns it. */
  async leader(except?: string): Promise<Member> {
    for (;;) {
      for (const member of this.members) {
        if (member.name !== except && (await stateOf(member)) === 'open') return member
      }
      await soon()
    }
  }

  /** Returns the running members that are not the leader. */
  async followers(): Promise<Member[]> {
    const leader = await this.leader()
    return this.members.filter(({ name }) => name !== leader.name)
  }

  /** Resolves once every member is running, and is the leader or an in-sync follower. */
  async allInSync(): Promise<void> {
    for (;;) {
      const states = await Promise.all(this.members.map((member) => stateOf(member)))
      const good = states.filter((state) => state === 'open' || state === 'following')
      if (good.length === this.names.length) return
      await soon()
    }
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await Promise.all([...this.#servers.values()].map((server) => server[Symbol.asyncDispose]()))
    await this.#etcd?.[Symbol.asyncDispose]()
    await this.#folder[Symbol.asyncDispose]()
  }

  #place(name: string): Place {
    return this.#places.find((place) => place.name === name)!
  }

  async #arguments(name: string, options: MemberOptions): Promise<string[]> {
    const { secret, alone = false, forward = true, namedLeader = this.namedLeader } = options
    const { grpcPort, peerPort } = this.#place(name)
    const known = this.#places.filter((place) => !alone || place.name === name)
    const peers = known.map((place) => `${place.name}=127.0.0.1:${place.peerPort}`)
    const secretFile = join(this.#folder.path, secret === undefined ? 'secret' : `secret-${name}`)
    if (secret !== undefined) await writeFile(secretFile, secret)
    return [
      namedLeader === undefined
        ? ['--cluster', 'etcd', '--cluster-etcd-endpoints', `http://127.0.0.1:${this.etcd.port}`]
        : ['--cluster', 'static', '--cluster-leader', namedLeader],
      ['--cluster-member', name, '--cluster-address', `127.0.0.1:${grpcPort}`],
      ['--cluster-peer-port', String(peerPort), '--cluster-peers', peers.join(',')],
      ['--cluster-secret-file', secretFile, '--disk-reserve-bytes', '0'],
      ['--cluster-journal-entries', '100'],
      options.flags ?? this.#options.flags ?? [],
      forward ? [] : ['--no-cluster-forward'],
      alone ? ['--cluster-etcd-key', 'another', '--cluster-min-in-sync', '1'] : [],
    ].flat()
  }
}

interface ClusterOptions {
  readonly namedLeader?: string
  /** The program, as for `startServerProcess`. */
  readonly main?: string
  readonly environment?: Readonly<Record<string, string>>
  /** More flags for all members. */
  readonly flags?: readonly string[]
}

export interface MemberOptions extends Pick<ClusterOptions, 'main' | 'flags'> {
  /** Default: the secret of all members. */
  readonly secret?: string
  /** Whether the member starts a cluster of its own. */
  readonly alone?: boolean
  /** Whether the member forwards writes to the leader. Default: true. */
  readonly forward?: boolean
  /** The named leader in the configuration of this member, if it differs from the others. */
  readonly namedLeader?: string
}

async function stateOf(member: Member): Promise<string | undefined> {
  const readiness = await answerOf(member, 'readyz')
  return (readiness as { store: string } | undefined)?.store
}

async function answerOf({ url }: Member, path: string): Promise<unknown> {
  try {
    // A member that is paused by SIGSTOP does not answer, and a busy one needs time.
    const answer = await fetch(`${url}/${path}`, { signal: AbortSignal.timeout(5_000) })
    return await answer.json()
  } catch {
    return undefined
  }
}

async function exported({ address }: Member): Promise<Buffer> {
  const log = connect(address)
  try {
    const chunks: Uint8Array[] = []
    await log.exportTo((chunk) => void chunks.push(chunk.slice()))
    return Buffer.concat(chunks)
  } finally {
    await log.close()
  }
}

/** Waits before the next poll, because other processes send no notifications here. */
function soon(): Promise<void> {
  return new Promise((resolve) => setTimeout(resolve, 50))
}
