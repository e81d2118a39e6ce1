import { Readable } from 'node:stream'
import * as zlib from 'node:zlib'
import { describe, expect, test } from 'vitest'
import { unpacked } from './compression.js'

function chunksOf(parts: readonly Uint8Array[], size: number): Readable {
  const bytes = Buffer.concat(parts)
  const length = Math.ceil(bytes.length / size)
  return Readable.from(
    Array.from({ length }, (_, at) => bytes.subarray(at * size, (at + 1) * size)),
  )
}

async function all(source: AsyncIterable<Uint8Array>, chunks: Uint8Array[] = []) {
  for await (const chunk of source) chunks.push(chunk)
  return chunks
}

async function textOf(parts: readonly Uint8Array[], size: number): Promise<string> {
  return String(Buffer.concat(await all(unpacked(chunksOf(parts, size), 'plays'))))
}

const rows = 'Faust\n'.repeat(20_000)
const member = zlib.gzipSync(rows)
const zeros = Buffer.alloc(20)

describe.each([3, member.length, 65_536])('gzip in chunks of %i bytes', (size) => {
  test('joined files are read whole, and zeros may follow them', async () => {
    expect(await textOf([member, zlib.gzipSync(''), member], size)).toBe(rows + rows)
    expect(await textOf([member, zeros], size)).toBe(rows)
  })

  test.each([
    ['a truncated file', [member.subarray(0, -1)]],
    ['a truncated second file', [member, member.subarray(0, 1)]],
    ['text after the file', [member, Buffer.from('Egmont\n')]],
    ['a second file after zeros', [member, zeros, member]],
  ])('%s is refused', async (_, parts) => {
    await expect(textOf(parts, size)).rejects.toThrow('plays is damaged or incomplete')
  })
})

test('all that was read is unpacked before the error of the source', async () => {
  const stopped = new Error('Stopped')
  async function* source(): AsyncGenerator<Uint8Array> {
    yield* chunksOf([zlib.gzipSync(rows, { finishFlush: zlib.constants.Z_SYNC_FLUSH })], 100)
    throw stopped
  }
  const chunks: Uint8Array[] = []
  await expect(all(unpacked(source(), 'plays'), chunks)).rejects.toBe(stopped)
  expect(String(Buffer.concat(chunks))).toBe(rows)
})

describe('Zstandard', () => {
  const frames = [
    // A skippable frame, as pzstd writes one first.
    '502a4d18 04000000 0b000000',
    // One segment with a raw block: "a\n".
    '28b52ffd 20 02 110000 610a',
    // A window, a size of four bytes, a run of "bbb" and a raw "\n".
    '28b52ffd 80 00 04000000 1a0000 62 090000 0a',
    // No content, and a checksum.
    '28b52ffd 24 00 010000 99e9d851',
  ].map((hex) => Buffer.from(hex.replaceAll(' ', ''), 'hex'))

  test.each([1, 1000])(
    'zeros and line ends may follow a frame, in chunks of %i bytes',
    async (size) => {
      expect(await textOf([...frames, zeros, Buffer.from('\r\n')], size)).toBe('a\nbbb\n')
      expect(await textOf([...frames, Buffer.from('\n')], size)).toBe('a\nbbb\n')
    },
  )

  test.each([1, 1000])(
    'a frame that is truncated at any byte is refused, in chunks of %i bytes',
    async (size) => {
      for (const frame of frames) {
        for (let end = 1; end < frame.length; end++) {
          const chunks: Uint8Array[] = []
          const source = unpacked(chunksOf([...frames, frame.subarray(0, end)], size), 'plays')
          await expect(all(source, chunks)).rejects.toThrow('unexpected end')
          expect(String(Buffer.concat(chunks))).toMatch(/^a\nbbb\n(a|b*)$/)
        }
      }
    },
  )

  test.each([
    ['text after a frame', [Buffer.from('Egmont\n')]],
    ['a frame after a line end', [Buffer.from('\n'), frames[1]!]],
  ])('%s is refused', async (_, parts) => {
    await expect(textOf([...frames, ...parts], 1000)).rejects.toThrow('other data follows')
  })

  test.each([0x50, 0x5f])('a file may begin with the skippable frame %i', async (first) => {
    const skippable = Buffer.of(first, 0x2a, 0x4d, 0x18, 0, 0, 0, 0)
    expect(await textOf([skippable, frames[1]!], 1)).toBe('a\n')
  })

  test.each([
    ['a window of more than 128 MiB', '00 a8', '--long=31'],
    ['a dictionary', '01 00 07', '--long=31 -D DICTIONARY'],
  ])(
    'a frame with %s is refused with the command that unpacks it',
    async (need, header, option) => {
      const frame = Buffer.from(`28b52ffd ${header} 110000 610a`.replaceAll(' ', ''), 'hex')
      await expect(all(unpacked(chunksOf([frame], 100), 'plays.csv.zst'))).rejects.toMatchObject({
        message: expect.stringContaining(need),
        advice: expect.stringMatching(`zstd -dc ${option} FILE \\| goethe … --format csv`),
      })
    },
  )

  test.each([1, 7, 1000])('joined files in chunks of %i bytes lose no row', async (size) => {
    expect(await textOf([...frames, ...frames], size)).toBe('a\nbbb\n'.repeat(2))
  })
})

test.each([1, 9])(
  'a file of bzip2 -%i is refused with the command that unpacks it',
  async (level) => {
    await expect(textOf([Buffer.from(`BZh${level}1AY&SY rest`)], 100)).rejects.toMatchObject({
      advice: expect.stringContaining('bzip2 -dc FILE'),
    })
  },
)
