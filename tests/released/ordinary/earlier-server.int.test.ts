/** Today's clients call a server of the last release. */
import { mkdtemp, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import { hasLastRelease } from '../../../scripts/programs/released-engine.mjs'
import { loadLastRelease, today } from './versions.js'

test.skipIf(!hasLastRelease())(
  'an earlier server refuses retryNow clearly',
  async () => {
    const earlier = await loadLastRelease()
    const directory = await mkdtemp(join(tmpdir(), 'earlier-server-'))
    onTestFinished(() => rm(directory, { recursive: true }))
    await using log = await earlier.openLog(directory)
    await using server = await earlier.serve(log, { grpc: { port: 0 }, http: { port: 0 } })
    const { grpc, http } = server.addresses
    await using overGrpc = today.connect(`goethe://127.0.0.1:${grpc!.port}`)
    await using overHttp = today.connectWeb(`http://127.0.0.1:${http!.port}`)
    for (const client of [overGrpc, overHttp]) {
      await client.setHold('jobs', 'worker', true)
      await expect(client.retryNow('jobs', 'worker')).rejects.toThrow(/upgrade/i)
    }
  },
  120_000,
)
