import { expect, test } from 'vitest'
import { hasPostgres } from '../../../packages/postgres/tests-support/postgres-server.js'
import { runKills } from '../run-kills.js'

test.for(['shared', 'postgres'])(
  'three processes stay within their limits through two kills: %s',
  async (way, { skip }) => {
    skip(way === 'postgres' && !hasPostgres)
    expect(await runKills('limits', '--way', way, '--kills', '2', '--untimed')).toMatch(
      /2 kills: at most [1-8] of 8 jobs at once, 0 starts ahead/,
    )
  },
)
