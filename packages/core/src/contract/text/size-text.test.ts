import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { checking } from '../../../tests-support/seeds.js'
import { sizeOfText, textOfSize } from './size-text.js'

const units = { kB: 1000, MB: 1000 ** 2, GB: 1000 ** 3, KiB: 1024, MiB: 1024 ** 2, GiB: 1024 ** 3 }

describe('a size', () => {
  it.each([
    ['0', 0],
    ['512', 512],
    ['512B', 512],
    ['1.5kB', 1500],
    ['8MB', 8_000_000],
    ['8 mb', 8_000_000],
    ['8M', 8_000_000],
    ['64Mi', 67_108_864],
    ['64 KiB', 65_536],
    ['1.1GiB', 1_181_116_006],
    ['9007199254740991', Number.MAX_SAFE_INTEGER],
  ])('%s is %i bytes', (text, bytes) => {
    expect(sizeOfText(text)).toEqual({ value: bytes })
  })

  it.each(['', 'GB', '-1GB', '1EB', 'ten', '5i', '5ib', '1,5GB', '8  MB', ' 8MB', '1e6'])(
    '%j is none',
    (text) => {
      expect(sizeOfText(text)).toEqual({
        expected: expect.stringContaining('a size such') as string,
      })
    },
  )

  it('is no more than a number can hold, and no part of a byte', () => {
    expect(sizeOfText('9007199254740992')).toEqual({ expected: 'a size of less than 8 PiB' })
    expect(sizeOfText('0.4B')).toEqual({ expected: 'a size of a byte or more' })
  })

  it('is read as it was printed', async () => {
    const unit = fc.constantFrom(1, ...Object.values(units))
    await fc.assert(
      fc.property(fc.nat(5_000_000), unit, (count, factor) => {
        const bytes = count * factor
        expect(sizeOfText(textOfSize(bytes))).toEqual({ value: bytes })
      }),
      checking(300),
    )
  })

  it('keeps each digit behind its point', async () => {
    await fc.assert(
      fc.property(fc.nat(999_999), fc.nat(999), (whole, thousandths) => {
        const text = `${whole}.${String(thousandths).padStart(3, '0')}`
        expect(sizeOfText(`${text}kB`)).toEqual({ value: whole * 1000 + thousandths })
      }),
      checking(200),
    )
  })

  it.each([
    [0, '0'],
    [1000, '1 kB'],
    [1500, '1500'],
    [8_000_000, '8 MB'],
    [67_108_864, '64 MiB'],
    [1_024_000, '1000 KiB'],
  ])('%i bytes are printed as %s', (bytes, text) => {
    expect(textOfSize(bytes)).toBe(text)
  })
})
