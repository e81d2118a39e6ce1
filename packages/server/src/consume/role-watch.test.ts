import { setImmediate as nextTurn } from 'node:timers/promises'
import { manualClock } from '@goethe/core/testing'
import { expect, test, vi } from 'vitest'
import { RoleWatch } from './role-watch.js'

function watched(isCheap: boolean, isTroubled: boolean) {
  const clock = manualClock()
  const confirm = vi.fn<() => Promise<void>>(async () => undefined)
  const watch = new RoleWatch(clock, { confirm, isCheap, isTroubled: () => isTroubled })
  watch.hasStalled()
  const after = async (ms: number) => {
    for (let left = ms; left > 0; left -= 500) {
      clock.advance(500)
      await nextTurn()
    }
    return { hasStalled: watch.hasStalled(), refuses: watch.refusal() !== undefined }
  }
  return { confirm, after }
}

test.each<[string, () => Promise<void>]>([
  ['hangs', () => new Promise(() => undefined)],
  ['fails', () => Promise.reject(new Error('no quorum'))],
])('a probe that %s first holds back events, and then sends workers away', async (_, probe) => {
  const { confirm, after } = watched(true, true)
  expect(await after(10_000)).toEqual({ hasStalled: false, refuses: false })
  confirm.mockImplementation(probe)
  expect(await after(2000)).toEqual({ hasStalled: true, refuses: false })
  expect(await after(2000)).toEqual({ hasStalled: true, refuses: true })
})

test('a server without trouble does not probe its bucket', async () => {
  const { confirm, after } = watched(false, false)
  expect(await after(10_000)).toEqual({ hasStalled: false, refuses: false })
  expect(confirm).not.toHaveBeenCalled()
})
