import { Readable } from 'node:stream'
import { parse } from 'csv-parse/sync'
import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { withoutFirstLines } from '../lines/outer-lines.js'
import { withPaddingInside } from './padded-quotes.js'
import { tableRowsOf } from './table-rows.js'

const piece = fc.constantFrom('a', 'ä', ',', ' ', '"', '""', '\n', '\r', '\r\n')
const anyChunks = fc.array(fc.string({ unit: piece, minLength: 1, maxLength: 4 }), {
  size: '+1',
  maxLength: 20,
})
const streamOf = (chunks: string[]) => Readable.from(chunks.map((chunk) => Buffer.from(chunk)))

test('a table in any chunks has the rows of the whole text', async () => {
  const anyEnd = fc.constantFrom('\n', '\r')
  await fc.assert(
    fc.property(anyChunks, anyEnd, fc.boolean(), async (chunks, lineEnd, isSpaced) => {
      const expected: unknown[] = []
      const found: unknown[] = []
      try {
        parse(
          withPaddingInside(Buffer.from(chunks.join('')), { delimiter: ',', lineEnd, isSpaced }),
          {
            record_delimiter: lineEnd === '\n' ? ['\r\r\n', '\r\n', '\n'] : ['\r\n', '\n', '\r'],
            ltrim: isSpaced,
            relax_column_count: true,
            relax_quotes: true,
            on_record: (record) => void expected.push(record),
          },
        )
      } catch {
        expected.push('error')
      }
      try {
        for await (const rows of tableRowsOf(streamOf(chunks), {
          delimiter: ',',
          lineEnd,
          isSpaced,
        })) {
          found.push(...rows.map(({ record }) => record))
        }
      } catch {
        found.push('error')
      }
      expect(found).toEqual(expected)
    }),
    { numRuns: 1000 },
  )
})

test('the skipped lines do not depend on the chunks', async () => {
  await fc.assert(
    fc.property(anyChunks, fc.integer({ min: 1, max: 3 }), async (some, count) => {
      const chunks = [...some, '\n\n\nend']
      let rest = ''
      for await (const chunk of withoutFirstLines(count, streamOf(chunks), 'it'))
        rest += String(chunk)
      expect(rest).toBe(
        chunks
          .join('')
          .split(/(\r{0,2}\n|\r)/)
          .slice(2 * count)
          .join(''),
      )
    }),
  )
})
