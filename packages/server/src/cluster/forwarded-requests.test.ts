import { eventLogMethods } from '@goethe/protocol'
import { expect, test } from 'vitest'
import { createLogger } from '../observe/log-writer.js'
import { Tracing } from '../observe/tracing.js'
import type { ServedLog } from '../store/served-log.js'
import { decodeAnswer, encodeRequest } from '../../../cluster/src/serving/forward-codec.js'
import { ForwardedRequests } from './forwarded-requests.js'

test('a forwarded request with too many events does not reach the log', async () => {
  const requests = new ForwardedRequests({
    log: {} as ServedLog,
    erasure: {} as never,
    admission: { bytes: () => () => undefined },
    logger: createLogger({ level: 'silent', format: 'json' }),
    tracing: new Tracing(),
    appliedLsn: () => 0,
    bytesMax: () => 1024 * 1024,
  })
  const payloads = new Array<Uint8Array>(200_000).fill(new Uint8Array(0))
  const part = { topic: 't', payloads, expect: undefined, producer: undefined, time: undefined }
  const answer = await requests.answer(
    encodeRequest(eventLogMethods.append, part, {}),
    new AbortController().signal,
  )
  expect(decodeAnswer(answer).outcome).toMatchObject({ code: 'GOETHE_EVENT_TOO_LARGE' })
})
