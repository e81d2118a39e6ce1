import { mustEqual } from '../../src/measure'
import { payloadBatches } from '../../src/payloads'
import type { Contestant, Scenario } from '../../src/scenario'
import { contestant } from '../contestant'
import { emptyCall } from '../contestants/empty-call'
import { goethe } from '../contestants/goethe'
import { grpcCalls, h2load } from '../h2load'

const topic = 'orders'

const append = calls('Append', async (payload) => {
  const { path, request } = (await import('@goethe/protocol')).eventLogMethods.append
  const unconditional = { expect: undefined, producer: undefined, time: undefined }
  return [path, request.encode({ topic, payloads: [payload], ...unconditional })]
})

const produce = calls('Produce', (payload) => {
  const event = Buffer.concat([field(2, field(1, Buffer.from(topic))), field(3, payload)])
  return Promise.resolve(['/io.typusomega.goethe.Goethe/Produce', event])
})

/**
 * A client that was generated from the proto file, as in other languages, sends each append separately. The calls
 * of `Append` and `Produce` are compared with grpc-js calls that do nothing.
 */
export const unaryScenario: Scenario = {
  name: 'unary',
  title: 'unary calls by h2load, 100 in flight, 100-byte events',
  unit: 'calls/s',
  contestants: [append, produce, emptyCall],
  goals: [append, produce].map(({ name }) => ({
    ours: name,
    theirs: emptyCall.name,
    atLeast: 0.8,
  })),
}

function calls(
  method: string,
  callOf: (payload: Buffer) => Promise<[path: string, message: Uint8Array]>,
): Contestant {
  return contestant({ ...goethe, name: `Goethe, ${method}` }, 'fsync', async (server, run) => {
    const call = await callOf(payloadBatches(100)[0]![0]!)
    const { rate, total } = await h2load(grpcCalls(server.port, ...call), run)
    const checker = await server.connect()
    mustEqual('Events on the server', await checker.count(), total)
    await checker.close()
    return { rate }
  })
}

/** A protobuf field of less than 128 bytes. */
function field(number: number, bytes: Buffer): Buffer {
  return Buffer.from([number * 8 + 2, bytes.length, ...bytes])
}
