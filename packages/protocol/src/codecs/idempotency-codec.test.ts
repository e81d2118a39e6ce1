import { fromBinary, toBinary } from '@bufbuild/protobuf'
import { checkAppend } from '@goethe/core/internal/append'
import { expect, it } from 'vitest'
import { appendToSend, decodeAppend, encodeAppend } from './append-codec.js'
import { AppendRequestSchema } from '../gen/goethe/v1/append_pb.js'

it.for([undefined, 'f'])(
  'a key hides the topic from a server that skips it (fingerprint %s)',
  (fingerprint) => {
    const sent = appendToSend(checkAppend('a', 'x', { idempotencyKey: 'ü', fingerprint }))
    const message = fromBinary(AppendRequestSchema, encodeAppend(sent))
    expect(message).toMatchObject({ topic: '', idempotency: { topic: 'a', key: 'ü' } })
    expect(decodeAppend(toBinary(AppendRequestSchema, message))).toEqual(sent)
  },
)
