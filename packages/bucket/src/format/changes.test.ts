import { crc32 } from 'node:zlib'
import { expect, it } from 'vitest'
import { Changes, type Operation, decodeChanges } from './changes.js'

function record(length: number): Buffer {
  const bytes = Buffer.alloc(length + 4, length)
  bytes.writeUInt32LE(crc32(bytes.subarray(0, length)), length)
  return bytes
}

function encoded(operations: Operation[]) {
  const changes = new Changes()
  changes.add(operations)
  return changes.encode()
}

it('returns each value as it was, with a right checksum or a wrong one', async () => {
  const records = [0, 1, 63, 64, 128, 129, 5000].map(record)
  const damaged = records.map((bytes) => Buffer.concat([bytes.subarray(0, -1), Buffer.of(7)]))
  const values = [Buffer.alloc(0), Buffer.of(0, 0, 0), ...records, ...damaged]
  const operations: Operation[] = [
    { type: 'del', key: Buffer.of(0) },
    ...values.map((value, at) => ({ type: 'put' as const, key: Buffer.of(1, at), value })),
  ]
  expect(await decodeChanges((await encoded(operations)).body)).toEqual(operations)
})

it('leaves out the checksum of a small record', async () => {
  const bytesOf = async (value: Buffer) =>
    (await encoded([{ type: 'put', key: Buffer.of(1), value }])).bytes
  expect((await bytesOf(Buffer.alloc(24, 1))) - (await bytesOf(record(20)))).toBe(4)
})

it('keeps only the last operation of a key, also if that deletes it', async () => {
  const put = (key: number, value: number): Operation => {
    return { type: 'put', key: Buffer.of(key), value: Buffer.of(value) }
  }
  const del = (key: number): Operation => ({ type: 'del', key: Buffer.of(key) })
  const { body } = await encoded([put(1, 1), del(2), put(3, 1), del(1), put(2, 2), put(3, 2)])
  expect(await decodeChanges(body)).toEqual([del(1), put(2, 2), put(3, 2)])
})
