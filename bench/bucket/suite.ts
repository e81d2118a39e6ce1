import { embeddedSuite } from '../src/embedded-suite'
import { runCommand } from '../src/run-command'
import type { Suite } from '../src/suite'
import { acknowledgedScenario } from './acknowledged'
import { serveBucket } from './distant-bucket'
import { program } from './programs'
import { restoreScenario } from './restore'
import { commandScenario, stockedUploadScenario, uploadScenario } from './shipping'
import { tenfoldScenario } from './tenfold'

export const bucketSuite: Suite = {
  name: 'bucket',
  description: 'Measures a log with a bucket against SQLite with Litestream; needs micromamba.',
  scenarios: [
    commandScenario,
    uploadScenario,
    stockedUploadScenario,
    restoreScenario,
    acknowledgedScenario,
    tenfoldScenario,
  ],
  async prepare(report, selected) {
    const litestream = await runCommand(await program('litestream'), ['version'])
    return { ...(await embeddedSuite.prepare(report, selected)), litestream: litestream.trim() }
  },
  serve: serveBucket,
  results: { json: 'bucket.json', chart: 'bucket.svg' },
}
