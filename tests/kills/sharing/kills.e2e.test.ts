import { expect, test } from 'vitest'
import { runKills } from '../run-kills.js'

test('four processes lose and double nothing when they are killed', async () => {
  const summary = await runKills('sharing', '--kills', '3')
  expect(summary).toMatch(/^3 kills, at least 3 of the owner: .* 0 lost, 0 doubled/)
})
