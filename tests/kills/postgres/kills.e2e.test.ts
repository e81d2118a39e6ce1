import { expect, test } from 'vitest'
import { hasPostgres } from '../../../packages/postgres/tests-support/postgres-server.js'
import { runKills } from '../run-kills.js'

test.skipIf(!hasPostgres)(
  'four processes lose and double nothing in a kill, a pause and a crash of the database',
  async () => {
    const summary = await runKills('postgres', '--rounds', '3')
    expect(summary).toMatch(
      /^3 rounds \(kills: 1, pauses: 1, crashes of the database: 1\): .* 0 lost, 0 doubled/,
    )
  },
)
