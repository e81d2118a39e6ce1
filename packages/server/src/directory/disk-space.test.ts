import { expect, test } from 'vitest'
import { type DiskFigures, diskSpace, diskSpaceFrom } from './disk-space.js'

const kibibyte = 1024

/** A disk of 64 GiB with 16 GiB free, whose blocks of 4 KiB are best read 256 at a time. */
const figures: DiskFigures = {
  bsize: 1024 * kibibyte,
  blocks: 16 * 1024 * 1024,
  bavail: 4 * 1024 * 1024,
}
const right = { freeBytes: 16 * 1024 ** 3, totalBytes: 64 * 1024 ** 3 }
const output = `Filesystem 1024-blocks     Used Available Capacity Mounted on
my disk 1       67108864 50331648  16777216      75% /data 7 8
`

function diskOf(found: DiskFigures, df: () => Promise<string>) {
  let questions = 0
  const space = diskSpaceFrom({
    statfs: () => Promise.resolve(found),
    disk: () => Promise.resolve(1),
    df: () => {
      questions++
      return df()
    },
  })
  return { space, questions: () => questions }
}

test('the unit of blocks comes from df, which runs once', async () => {
  const { space, questions } = diskOf(figures, () => Promise.resolve(output))
  expect(await space('/data')).toEqual(right)
  expect(await space('/data')).toEqual(right)
  expect(questions()).toBe(1)
})

test('df does not run if Node.js knows the unit', async () => {
  const { space, questions } = diskOf({ ...figures, frsize: 4 * kibibyte }, () =>
    Promise.resolve(''),
  )
  expect(await space('/data')).toEqual(right)
  expect(questions()).toBe(0)
})

test.each([
  ['is missing', () => Promise.reject(new Error('spawn df ENOENT'))],
  ['says nothing of use', () => Promise.resolve('df: no file systems processed')],
  ['knows no size', () => Promise.resolve('Filesystem 1024-blocks\nnone 0 0 0 - /data\n')],
])('the unit is the reported block size if df %s', async (_, df) => {
  const { space } = diskOf({ ...figures, bsize: 4 * kibibyte }, df)
  expect(await space('/data')).toEqual(right)
})

test('the disk of a directory has free and total bytes', async () => {
  const { freeBytes, totalBytes } = await diskSpace('.')
  expect(freeBytes).toBeGreaterThan(0)
  expect(totalBytes).toBeGreaterThanOrEqual(freeBytes)
})
