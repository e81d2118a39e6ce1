import { expect, onTestFinished, test, vi } from 'vitest'
import { hasSystemLock } from './system-lock.js'

test('the installed addon loads', () => {
  expect(hasSystemLock()).toBe(true)
})

test.each(['20.19.0', '26.9.0'])('Node.js %s gets an error before the addon loads', (node) => {
  const versions = vi
    .spyOn(process, 'versions', 'get')
    .mockReturnValue({ ...process.versions, node })
  onTestFinished(() => versions.mockRestore())
  expect(hasSystemLock).toThrow(`Goethe needs Node.js 26.15 or newer, and this is ${node}`)
})
