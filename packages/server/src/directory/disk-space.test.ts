import type { StatsFs } from 'node:fs'
import { statfs } from 'node:fs/promises'
import { expect, test, vi } from 'vitest'
import { diskSpace } from './disk-space.js'

vi.mock('node:fs/promises', { spy: true })

test('the unit of blocks is `frsize`', async () => {
  const figures = { blocks: 16 * 1024 ** 2, bavail: 4 * 1024 ** 2, bsize: 1024 ** 2, frsize: 4096 }
  vi.mocked(statfs).mockResolvedValueOnce(figures as StatsFs)
  expect(await diskSpace('.')).toEqual({ freeBytes: 16 * 1024 ** 3, totalBytes: 64 * 1024 ** 3 })
})

test('the disk of a directory has free and total bytes', async () => {
  const { freeBytes, totalBytes } = await diskSpace('.')
  expect(freeBytes).toBeGreaterThan(0)
  expect(totalBytes).toBeGreaterThanOrEqual(freeBytes)
})
