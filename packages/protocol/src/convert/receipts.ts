/** Converts receipts, with their durability. */
import { create } from '@bufbuild/protobuf'
import type { Durability, Receipt } from '@goethe/core'
import {
  Durability as DurabilityMessage,
  type Receipt as ReceiptMessage,
  ReceiptSchema,
} from '../gen/goethe/v1/append_pb.js'

const durabilities: Record<Durability, DurabilityMessage> = {
  memory: DurabilityMessage.MEMORY,
  os: DurabilityMessage.OS,
  fsync: DurabilityMessage.FSYNC,
}

export function durabilityToMessage(durability: Durability): DurabilityMessage {
  return durabilities[durability]
}

/** An unknown value means the weakest durability. */
export function durabilityFromMessage(message: DurabilityMessage): Durability {
  if (message === DurabilityMessage.FSYNC) return 'fsync'
  return message === DurabilityMessage.OS ? 'os' : 'memory'
}

export function receiptToMessage(receipt: Receipt): ReceiptMessage {
  const { topic, firstId, firstSequence, count, durability, repeated } = receipt
  return create(ReceiptSchema, {
    topic,
    firstId,
    firstSequence: BigInt(firstSequence),
    count,
    durability: durabilityToMessage(durability),
    repeated,
  })
}

export function receiptFromMessage(message: ReceiptMessage): Receipt {
  const { topic, firstId, count, repeated } = message
  const firstSequence = Number(message.firstSequence)
  return {
    topic,
    firstId,
    lastId: firstId + BigInt(Math.max(count - 1, 0)),
    firstSequence,
    lastSequence: firstSequence + Math.max(count - 1, 0),
    count,
    durability: durabilityFromMessage(message.durability),
    repeated,
  }
}
