import { embeddedSuite } from '../src/embedded-suite'
import { runCommand } from '../src/run-command'
import type { Suite } from '../src/suite'
import { acknowledgedScenario } from './acknowledged'
import { serveBucket } from './distant-bucket'
import { program } from './programs'
import { restoreScenario } from './restore'
import { commandScenario, stockedUploadScenario, uploadScenario } from './shipping'
import { tenfoldScenario } from './tenfold'

/**
 * A proxy adds 50 ms to each request, and counts the uploaded bytes. The events and the table are those of the
 * suite `everyday`, and Goethe finds orders by tag. Goethe and Litestream have their default settings, so both
 * upload once a second.
 */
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
