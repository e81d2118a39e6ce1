import { expect, onTestFinished, test, vi } from 'vitest'
import { hasSystemLock } from './system-lock.js'

test('the installed addon loads', () => {
  expect(hasSystemLock()).toBe(true)
})

test('an old Node.js gets an error before the addon can crash it', () => {
  const versions = vi
    .spyOn(process, 'versions', 'get')
    .mockReturnValue({ ...process.versions, node: '20.19.0' })
  onTestFinished(() => versions.mockRestore())
  expect(hasSystemLock).toThrow('Goethe needs Node.js 26 or newer, and this is 20.19.0')
})
