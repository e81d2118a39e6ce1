/** The methods of etcd's key-value service. */
import {
  CompactionRequestSchema,
  CompactionResponseSchema,
  RangeRequestSchema,
  RangeResponseSchema,
  TxnRequestSchema,
  TxnResponseSchema,
} from '../gen/etcdserverpb/rpc_pb.js'
import type { EtcdMethod } from './etcd-client.js'

export const range: EtcdMethod<typeof RangeRequestSchema, typeof RangeResponseSchema> = {
  path: '/etcdserverpb.KV/Range',
  request: RangeRequestSchema,
  response: RangeResponseSchema,
  isRepeatable: true,
}

export const transaction: EtcdMethod<typeof TxnRequestSchema, typeof TxnResponseSchema> = {
  path: '/etcdserverpb.KV/Txn',
  request: TxnRequestSchema,
  response: TxnResponseSchema,
  isRepeatable: false,
}

export const compaction: EtcdMethod<
  typeof CompactionRequestSchema,
  typeof CompactionResponseSchema
> = {
  path: '/etcdserverpb.KV/Compact',
  request: CompactionRequestSchema,
  response: CompactionResponseSchema,
  isRepeatable: true,
}
