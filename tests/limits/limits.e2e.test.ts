import { expect, test } from 'vitest'
import { hasPostgres } from '../../packages/postgres/tests-support/postgres-server.js'
import { run } from '../../scripts/support/run.mjs'
import { bundleSources } from '../bundle-sources.mjs'

test.for(['shared', 'postgres'])(
  'three processes stay within their limits through two kills: %s',
  async (way, { skip }) => {
    skip(way === 'postgres' && !hasPostgres)
    const args = [await bundleSources('limits'), '--way', way, '--kills', '2', '--untimed']
    expect(await run(process.execPath, args)).toMatch(
      /2 kills: at most [1-8] of 8 jobs at once, 0 starts ahead/,
    )
  },
)
