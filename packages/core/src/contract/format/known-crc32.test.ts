import { expect, test } from 'vitest'
import { Block, blockHeaderBytes, encodeBlock, payloadBytesInBlock } from './block.js'
import { BlockError } from './block-error.js'
import { crc32 } from './crc32.js'
import { noteCrc32 } from './known-crc32.js'

test('a block is damaged if the checksum that the store has computed does not fit its own', () => {
  const payload = new Uint8Array(10_000)
  const bytes = encodeBlock(
    1n,
    1,
    [payload],
    blockHeaderBytes + payloadBytesInBlock(payload.length),
  )
  bytes[5000] = 1
  noteCrc32(bytes, crc32(bytes))
  expect(() => Block.decode('orders', bytes)).toThrow(BlockError)
})
