import { expect, test } from 'vitest'
import { backupChain, backupName, backupsAmong } from './backup-name.js'

const logId = '3c71f090-8b6f-4310-846d-8b5594483552'
type Part = [after: bigint, lastId: bigint, revision?: number]
const named = (...parts: Part[]) => backupsAmong(parts.map((part) => backupName(logId, ...part)))
const ranges = (...parts: Part[]) =>
  backupChain(named(...parts))?.map(({ after, lastId, revision }) =>
    revision === 1 ? [after, lastId] : [after, lastId, revision],
  )

test('a name says of which log the backup is, and which events it holds', () => {
  expect(backupName(logId, 0n, 1_767_225_600_000_000_000n)).toBe(
    'goethe-3c71f090-00000000000000000000-01767225600000000000.backup',
  )
  expect(backupsAmong(['goethe', 'x.backup', backupName(logId, 5n, 9n)])).toMatchObject([
    { log: '3c71f090', after: 5n, lastId: 9n },
  ])
})

test('a full backup and all later ones are restored in their order', () => {
  expect(ranges([5n, 9n], [0n, 5n], [9n, 12n])).toEqual([
    [0n, 5n],
    [5n, 9n],
    [9n, 12n],
  ])
})

test('backups that a later full backup includes are left out', () => {
  expect(ranges([0n, 5n], [5n, 9n], [0n, 9n], [9n, 12n])).toEqual([
    [0n, 9n],
    [9n, 12n],
  ])
})

test('the last backup without new events is restored after those with events', () => {
  expect(ranges([0n, 5n], [5n, 5n, 2], [5n, 5n, 3])).toEqual([
    [0n, 5n],
    [5n, 5n, 3],
  ])
})

test('a backup without new events is left out if a later one has all its records', () => {
  expect(ranges([0n, 5n], [5n, 5n, 2], [5n, 9n])).toEqual([
    [0n, 5n],
    [5n, 9n],
  ])
  expect(ranges([0n, 5n], [5n, 5n, 2], [0n, 5n, 3])).toEqual([[0n, 5n, 3]])
})

test('of two full backups with the same last event, the later one begins the chain', () => {
  expect(ranges([0n, 5n], [0n, 5n, 2], [5n, 9n])).toEqual([
    [0n, 5n, 2],
    [5n, 9n],
  ])
})

test('a chain has only backups of the log that has made the newest one', () => {
  const ofRestored = [backupName('restored', 0n, 5n, 2), backupName('restored', 5n, 12n)]
  const ofFormer = [backupName(logId, 0n, 5n), backupName(logId, 0n, 9n)]
  const chain = backupChain(backupsAmong([...ofRestored, ...ofFormer]))
  expect(chain?.map(({ file }) => file)).toEqual(ofRestored)
})

test('the tenth revision is newer than the second', () => {
  expect(named([5n, 5n, 10], [5n, 5n, 2]).at(-1)).toMatchObject({ revision: 10 })
})

test('the backup of an empty log can be restored too', () => {
  expect(ranges([0n, 0n])).toEqual([[0n, 0n]])
})

test('a missing part is detected', () => {
  expect(ranges([0n, 5n], [7n, 9n])).toBeUndefined()
  expect(ranges([5n, 9n])).toBeUndefined()
})
