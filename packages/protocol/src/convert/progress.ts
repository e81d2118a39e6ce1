/** Converts the progress of a verification, an export or an import. */
import { create } from '@bufbuild/protobuf'
import type { TransferProgress, VerifyStep } from '@goethe/core'
import { type VerifyResponse, VerifyResponseSchema } from '../gen/goethe/v1/administration_pb.js'
import {
  type TransferProgress as TransferProgressMessage,
  TransferProgressSchema,
} from '../gen/goethe/v1/transfer_pb.js'

export function verifyToMessage(step: VerifyStep): VerifyResponse {
  if (step.type === 'progress') {
    const { phase, checked } = step
    const value = { phase, checked: BigInt(checked) }
    return create(VerifyResponseSchema, { step: { case: 'progress', value } })
  }
  const { keyspace, topic, key, file, message } = step
  const value = {
    keyspace,
    key,
    message,
    ...(file !== undefined && { file }),
    ...(topic !== undefined && { topic }),
  }
  return create(VerifyResponseSchema, { step: { case: 'problem', value } })
}

/** Returns undefined for a step that only a later version knows. */
export function verifyFromMessage({ step }: VerifyResponse): VerifyStep | undefined {
  if (step.case === 'progress') {
    const { phase, checked } = step.value
    type Phase = Extract<VerifyStep, { type: 'progress' }>['phase']
    return { type: 'progress', phase: phase as Phase, checked: Number(checked) }
  }
  if (step.case !== 'problem') return undefined
  const { keyspace, topic, key, file, message } = step.value
  type Keyspace = Extract<VerifyStep, { type: 'problem' }>['keyspace']
  return {
    type: 'problem',
    keyspace: keyspace as Keyspace,
    topic,
    key,
    ...(file !== undefined && { file }),
    message,
  }
}

export function progressToMessage(progress: TransferProgress): TransferProgressMessage {
  const { events, bytes, lastId } = progress
  return create(TransferProgressSchema, { events: BigInt(events), bytes: BigInt(bytes), lastId })
}

export function progressFromMessage(message: TransferProgressMessage): TransferProgress {
  const { events, bytes, lastId } = message
  return { events: Number(events), bytes: Number(bytes), lastId }
}
