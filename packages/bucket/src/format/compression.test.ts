import { expect, test } from 'vitest'
import { compress, decompress } from './compression.js'

test.each([4, 8192, 8193, 2 ** 20, 2 ** 20 + 1])(
  '%i bytes come back as they were',
  async (size) => {
    const plain = Buffer.alloc(size, 'Habe nun, ach! Philosophie')
    const body = await compress(plain)
    expect(body.length).toBeLessThan(size / 10 + 30)
    expect((await decompress(body)).equals(plain)).toBe(true)
  },
)
