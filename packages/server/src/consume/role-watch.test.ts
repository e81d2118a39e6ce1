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
  return { clock, confirm, after }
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

test.each([true, false])('slow probes (cheap: %s) hold back no worker', async (isCheap) => {
  const { clock, confirm, after } = watched(isCheap, true)
  confirm.mockImplementation(() => new Promise((resolve) => clock.setTimer(resolve, 4000)))
  await after(10_000)
  for (let look = 0; look < 20; look++)
    expect(await after(500)).toEqual({ hasStalled: false, refuses: false })
})

test('a server without trouble does not probe its bucket', async () => {
  const { confirm, after } = watched(false, false)
  expect(await after(10_000)).toEqual({ hasStalled: false, refuses: false })
  expect(confirm).not.toHaveBeenCalled()
})
