import { expect, it, onTestFinished, vi } from 'vitest'
import { lockTabs } from './tab-lock.js'

it.each([undefined, null])('IndexedDB is the lock if navigator.locks is %s', async (locks) => {
  onTestFinished(() => void vi.unstubAllGlobals())
  const request = Object.assign(new EventTarget(), { result: { close: vi.fn<() => void>() } })
  vi.stubGlobal('navigator', { locks })
  vi.stubGlobal('indexedDB', { open: () => request, deleteDatabase: vi.fn<() => void>() })
  const locking = lockTabs('shop')
  for (const type of ['upgradeneeded', 'success']) request.dispatchEvent(new Event(type))
  const unlock = await locking
  expect(request.result.close).not.toHaveBeenCalled()
  unlock?.()
  expect(request.result.close).toHaveBeenCalledOnce()
})
