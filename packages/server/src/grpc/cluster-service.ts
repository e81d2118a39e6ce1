/** The calls about the cluster. */
import { clusterToMessage, create, messages } from '@goethe/protocol'
import { forbidden } from '../auth/authorized-log.js'
import { isOperator } from '../grants.js'
import { type ServedCluster, clusterOf, publicPart } from '../served-cluster.js'
import type { Call } from './grpc-call.js'

export async function describeCluster({
  context,
  identity,
}: Call): Promise<messages.DescribeClusterResponse> {
  const status = clusterOf(context.cluster).status()
  return clusterToMessage(isOperator(identity) ? status : publicPart(status))
}

export async function handOver(
  call: Call,
  { epoch, to }: messages.HandOverRequest,
): Promise<messages.HandOverResponse> {
  await clusterForOperator(call).handOver(Number(epoch), { to: to || undefined })
  return create(messages.HandOverResponseSchema)
}

export async function removeMember(
  call: Call,
  { member }: messages.RemoveMemberRequest,
): Promise<messages.RemoveMemberResponse> {
  await clusterForOperator(call).removeMember(member)
  return create(messages.RemoveMemberResponseSchema)
}

export async function addMember(
  call: Call,
  { member }: messages.AddMemberRequest,
): Promise<messages.AddMemberResponse> {
  await clusterForOperator(call).addMember(member)
  return create(messages.AddMemberResponseSchema)
}

export async function setMinInSync(
  call: Call,
  { minInSync }: messages.SetMinInSyncRequest,
): Promise<messages.SetMinInSyncResponse> {
  await clusterForOperator(call).setMinInSync(minInSync)
  return create(messages.SetMinInSyncResponseSchema)
}

export async function recover(call: Call): Promise<messages.RecoverResponse> {
  await clusterForOperator(call).recover()
  return create(messages.RecoverResponseSchema)
}

/** Returns the cluster if the caller is an operator, and throws otherwise. */
function clusterForOperator({ context, identity }: Call): ServedCluster {
  if (!isOperator(identity)) throw forbidden('admin', '*')
  return clusterOf(context.cluster)
}
