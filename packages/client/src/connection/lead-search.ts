/**
 * Looks for another leader while the current server owes answers. A machine that hangs keeps its
 * connections open, and keepalive needs up to ten seconds to notice; by then the cluster has long
 * had another leader. But a slow server must not lose its clients. So the client leaves the current
 * server only if another member reports that it leads and takes writes. Any address may lead to the
 * current server too, so the client also asks over the late connection.
 */
import type { Client as GrpcClient } from '@grpc/grpc-js'
import { clusterMethods, create, messages } from '@goethe/protocol'
import type { CallContext } from './call-context.js'
import { unaryOnce } from './calls.js'
import { connected, grpcClient } from './channel.js'
import { errorOf } from './failures.js'

/** How long a server may owe an answer before the client asks the other members who leads. */
export const lateMs = 1000

/** Timeout for connecting to one member, and then for its answer. */
const timeoutMs = 1000

/**
 * Time between two rounds: at first, and later, when the cluster should have had a new leader for
 * some time.
 */
const pauseMs = 500
const slowPauseMs = 5000
const fastRounds = 15

export class LeadSearch {
  readonly #connection: CallContext
  /** The connection with the late server, the number of rounds, and the time of the next one. */
  #client: GrpcClient | undefined
  #rounds = 0
  #nextAtMs = 0
  #isAsking = false
  /** False once a server has answered that it belongs to no cluster. */
  #isClustered = true

  constructor(connection: CallContext) {
    this.#connection = connection
  }

  /**
   * Asks all addresses, unless a round is in progress or has just ended. Resolves with the address
   * of a member that leads; undefined if there is none.
   */
  async ask(
    client: GrpcClient,
    lateAddress: string,
    addresses: readonly string[],
  ): Promise<string | undefined> {
    const { nowMs } = this.#connection.options
    // Another connection or a long pause means a new incident, which begins with fast rounds again.
    const isAnew = client !== this.#client || nowMs() > this.#nextAtMs + slowPauseMs
    if (isAnew && !this.#isAsking) {
      this.#client = client
      this.#rounds = 0
      this.#nextAtMs = 0
    }
    if (!this.#isClustered || this.#isAsking || nowMs() < this.#nextAtMs) return undefined
    this.#isAsking = true
    try {
      let lateLead: string | undefined
      const asking = this.#leadOf(client).then(
        (lead) => (lateLead = lead),
        () => undefined,
      )
      const { address, lead } = await Promise.any(addresses.map((one) => this.#leader(one)))
      if (address === lateAddress) await asking
      // The same leadership means that this address leads to the late server itself.
      return lead === lateLead ? undefined : address
    } catch {
      return undefined
    } finally {
      this.#isAsking = false
      this.#nextAtMs = nowMs() + (this.#rounds++ < fastRounds ? pauseMs : slowPauseMs)
    }
  }

  /** Resolves with the address if its member leads; otherwise rejects. */
  async #leader(address: string): Promise<{ address: string; lead: string }> {
    const { options } = this.#connection
    const client = grpcClient(address, options)
    try {
      const failure = await connected(client, timeoutMs, options)
      if (failure !== undefined) throw failure
      const lead = await this.#leadOf(client)
      if (lead !== undefined) return { address, lead }
      throw new Error(`${address} is not the leader`)
    } catch (failure) {
      if (errorOf(failure).code === 'GOETHE_INVALID_ARGUMENT') this.#isClustered = false
      throw failure
    } finally {
      client.close()
    }
  }

  /** Resolves with the member and its epoch, which together name one leadership, if it leads and takes writes. */
  async #leadOf(client: GrpcClient): Promise<string | undefined> {
    const connection = this.#connection
    const deadline = connection.options.nowMs() + timeoutMs
    const metadata = await connection.metadata(deadline)
    const request = create(messages.DescribeClusterRequestSchema)
    const method = clusterMethods.describeCluster
    const cluster = await unaryOnce(connection, client, method, request, metadata, deadline)
    const { role, writable, member, epoch } = cluster
    return role === 'leader' && writable ? `${member}/${epoch}` : undefined
  }
}
