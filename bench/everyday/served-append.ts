import { closeSync, constants, openSync, write, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { promisify } from 'node:util'
import { eachInFlight } from '../events/in-flight'
import { startEmptyService } from '../server/contestants/empty-call'
import { goethe } from '../server/contestants/goethe'
import { echoPath } from '../server/empty-path'
import { Latencies, p50, p99 } from '../server/latencies'
import { grpc } from '../server/plain-grpc'
import { lapsInRound, measureLaps } from '../src/laps'
import { mustEqual } from '../src/measure'
import { payloadBatches } from '../src/payloads'
import type { Contestant, Run, Sample, Scenario } from '../src/scenario'

const sizeBytes = 200
const warmUpCalls = 4000
const callsInLap = 300
const allCalls = warmUpCalls + lapsInRound * callsInLap

const served: Contestant = {
  name: 'Goethe server',
  async run(run) {
    const server = await goethe.start(run.directory, 'fsync')
    const client = await server.connect()
    const samples = await measure(run, (payload) => client.append(payload))
    mustEqual('Events on the server', await client.count(), allCalls)
    await client.close()
    await server.close()
    return samples
  },
}

const roundTrip: Contestant = {
  name: 'grpc-js round trip',
  async run(run) {
    const { server, port } = await startEmptyService()
    const { Client, credentials } = grpc()
    const client = new Client(`127.0.0.1:${port}`, credentials.createInsecure(), {
      'grpc.enable_http_proxy': 0,
    })
    const bytes = (value: Buffer) => value
    const stream = client.makeBidiStreamRequest(echoPath, bytes, bytes)
    let answered: (echo: unknown) => void
    stream.on('data', (echo) => answered(echo))
    const samples = await measure(
      run,
      (payload) =>
        new Promise((resolve) => {
          answered = resolve
          stream.write(payload)
        }),
    )
    stream.end()
    await server.stop()
    return samples
  },
}

/** Overwrites a file through the thread pool. A file that grows would have to sync its size too. */
const syncedWrite: Contestant = {
  name: 'synced write',
  async run(run) {
    const path = join(run.directory, 'events')
    writeFileSync(path, Buffer.alloc(allCalls * sizeBytes), { flush: true })
    const file = openSync(path, constants.O_WRONLY | constants.O_DSYNC)
    const writeTo = promisify(write)
    const samples = await measure(run, (payload) => writeTo(file, payload))
    closeSync(file)
    return samples
  },
}

/** Compares an append through the server with the two things that it cannot do without. */
export const servedAppendScenario: Scenario = {
  name: 'served-append',
  title: 'one append at a time through the server, fsync',
  unit: 'calls/s',
  charted: [p50, p99],
  contestants: [served, roundTrip, syncedWrite],
  goals: [
    { ours: served.name, theirs: roundTrip.name, plus: syncedWrite.name, metric: p50, atMost: 1.7 },
  ],
}

async function measure(run: Run, call: (payload: Buffer) => Promise<unknown>): Promise<Sample[]> {
  const payloads = payloadBatches(sizeBytes).flat()
  await eachInFlight(warmUpCalls, 1, (index) => call(payloads[index]!))
  return measureLaps(run, callsInLap, async () => {
    const latencies = new Latencies()
    for (let index = 0; index < callsInLap; index++) {
      const start = performance.now()
      await call(payloads[index]!)
      latencies.add(start)
    }
    return latencies.metrics()
  })
}
