import { fromBinary, toBinary } from '@bufbuild/protobuf'
import { GoetheError } from '@goethe/core'
import { checkAppend } from '@goethe/core/contract'
import { expect, it } from 'vitest'
import { appendToSend, decodeAppend, encodeAppend } from './append-codec.js'
import { AppendRequestSchema } from './gen/goethe/v1/append_pb.js'
import { explainRefusal } from './older-server.js'

it.for([undefined, 'f'])(
  'a key hides the topic from an earlier server (fingerprint %s)',
  (fingerprint) => {
    const sent = appendToSend(checkAppend('a', 'x', { idempotencyKey: 'ü', fingerprint }))
    const message = fromBinary(AppendRequestSchema, encodeAppend(sent))
    expect(message).toMatchObject({ topic: '', idempotency: { topic: 'a', key: 'ü' } })
    expect(decodeAppend(toBinary(AppendRequestSchema, message))).toEqual(sent)
    const refusal = new GoetheError('GOETHE_INVALID_ARGUMENT', "at least one character; got ''")
    expect(explainRefusal(refusal, [sent]).message).toContain('does not know idempotency keys')
  },
)
