/** Operations on a cluster, for operators who use a client. */
import {
  type ClusterStatus,
  type Send,
  clusterFromMessage,
  clusterMethods as methods,
  create,
  messages,
} from '@goethe/protocol'

/**
 * The cluster that the server belongs to. If it belongs to none, all methods reject with
 * GOETHE_INVALID_ARGUMENT, as an ArgumentError. Methods that change something need the right
 * `admin` on `*`.
 */
export class ClusterCalls {
  readonly #call: Send

  constructor(call: Send) {
    this.#call = call
  }

  /** Describes the cluster, as far as the connected member knows it. */
  async status(): Promise<ClusterStatus> {
    const request = create(messages.DescribeClusterRequestSchema)
    return clusterFromMessage(await this.#call(methods.describeCluster, request))
  }

  /**
   * Hands leadership over to the member `to`, or to the one with the most entries, and resolves
   * once it leads. That member must be in sync and have room for writes on its disk. `epoch` is the
   * epoch of the current leader; the call does nothing if there is a later epoch already.
   */
  async handOver(epoch: number, { to }: { to?: string | undefined } = {}): Promise<void> {
    const request = create(messages.HandOverRequestSchema, {
      epoch: BigInt(epoch),
      ...(to !== undefined && { to }),
    })
    await this.#call(methods.handOver, request)
  }

  /**
   * Removes a member from the in-sync set until it is added again, so that the leader no longer
   * waits for it.
   */
  async removeMember(member: string): Promise<void> {
    await this.#call(methods.removeMember, create(messages.RemoveMemberRequestSchema, { member }))
  }

  /**
   * Lets a removed member join the in-sync set again. Does nothing for a member that was never
   * removed: such a member joins by itself once it runs and reaches the others.
   */
  async addMember(member: string): Promise<void> {
    await this.#call(methods.addMember, create(messages.AddMemberRequestSchema, { member }))
  }

  /**
   * Sets how many in-sync members the cluster needs to take writes. Rejects with an ArgumentError
   * if the number is higher than the members now in sync, because the cluster would then take no
   * writes.
   */
  async setMinInSync(minInSync: number): Promise<void> {
    await this.#call(
      methods.setMinInSync,
      create(messages.SetMinInSyncRequestSchema, { minInSync }),
    )
  }

  /**
   * Makes the connected member the leader, even if it lacks acknowledged entries. Those entries are
   * then lost for good.
   */
  async recover(): Promise<void> {
    await this.#call(methods.recover, create(messages.RecoverRequestSchema))
  }
}
