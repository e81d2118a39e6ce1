import { expect, test } from 'vitest'
import { hasPostgres } from '../../../packages/postgres/tests-support/postgres-server.js'
import { runKills } from '../run-kills.js'

test.skipIf(!hasPostgres)(
  'three servers lose and double nothing in a kill, a rolling restart and a crash of the database',
  async () => {
    expect(await runKills('postgres-servers', '--rounds', '3')).toMatch(
      /^3 rounds \(kills: 1, rolling restarts: 1, crashes of the database: 1\): \d+ events were each/,
    )
  },
)
