import { expect, test } from 'vitest'
import { condaProgram } from '../../../scripts/programs/conda-programs.ts'
import { runKills } from '../run-kills.js'

const minio = condaProgram('minio')

test.skipIf(minio === undefined)(
  "kills and emptied disks lose nothing with durability 'bucket'",
  async () => {
    const summary = await runKills('bucket', '--rounds', '2', '--minio', minio!)
    expect(summary).toMatch(/^2 rounds: [1-9].* 0 lost, 0 doubled/)
  },
)
