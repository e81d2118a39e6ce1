import { expect, test } from 'vitest'
import type { MemberView } from '../gossip/membership-view.js'
import { clockRemarks } from './clock-remarks.js'

function memberWith(member: string, clockMs: number): MemberView {
  return { member, suspected: false, silentMs: 0, report: { clockMs } } as unknown as MemberView
}

test('a member whose clock is wrong is named with the difference', () => {
  const others = [memberWith('b', 5_000_000), memberWith('c', 5_004_000)]
  expect(clockRemarks([memberWith('a', 8_600_000), ...others])).toEqual([
    'The clock of a is 3596 s ahead, compared with most members: correct it.',
  ])
  expect(clockRemarks([memberWith('a', 0), ...others])).toEqual([
    'The clock of a is 5000 s behind, compared with most members: correct it.',
  ])
  expect(clockRemarks(others)).toEqual([])
})
