import { PassThrough, Readable } from 'node:stream'
import { parse } from 'csv-parse/sync'
import * as fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import type { InputError } from './input-error.js'
import { type InputOptions, recordsOf } from './input-records.js'
import { openInput } from './bytes/input.js'
import { tableRowsOf } from './tables/table-rows.js'

const { signal } = new AbortController()

function chunksOf(text: string, size: number): Readable {
  const bytes = Buffer.from(text)
  const length = Math.ceil(bytes.length / size)
  return Readable.from(
    Array.from({ length }, (_, at) => bytes.subarray(at * size, (at + 1) * size)),
  )
}

/** Returns the payloads, and then the error with its advice. The result must not depend on how a pipe splits the input. */
async function read(
  text: string,
  options: InputOptions,
  notes: string[] = [],
  smallSize = 1,
): Promise<string[]> {
  const results: string[][] = []
  for (const size of [smallSize, 2 ** 16]) {
    const found: string[] = []
    results.push(found)
    const input = await openInput('-', { input: chunksOf(text, size), signal })
    try {
      for await (const records of recordsOf(input, options, async (note) => void notes.push(note)))
        found.push(...records.map(({ payload }) => String(payload)))
    } catch (error) {
      found.push(`${(error as InputError).message}. ${(error as InputError).advice}`)
    }
  }
  expect(results[0]).toEqual(results[1])
  return results[0]!
}

describe('--array-field', () => {
  test.each([
    ['Records', '{"Records":[{"a":1.0},{"a":"ä]"}]}'],
    [
      'Records',
      '{"x":"\\"}","y":[{"Records":[7]}],"n":-1e3,\n"Records" : [\n{ "a": 1.0 },\n{"a":"ä]"}\n], "z":null}',
    ],
    ['Records', '{"Records":[{"a":1.0}]}{"Records":[]}\n{"\\u0052ecords":[{"a":"ä]"}]}\n'],
    ['Records', '[{"Records":[{"a":1.0}]},{"Records":[{"a":"ä]"}]}]'],
    ['hits.hits', '{"hits":{"total":{"hits":[7]},"hits":[{"a":1.0},{"a":"ä]"}]}}'],
    ['a.b.1.c.d', '{"a":{"x":1},"a.b":[{"c.d":[7]},{"c.d":[{"a":1.0},{"a":"ä]"}]}]}'],
  ])('%s names the array in %s', async (arrayField, text) => {
    expect(await read(text, { arrayField })).toEqual(['{"a":1.0}', '{"a":"ä]"}'])
  })

  test('any values are read, and any others are passed over', () =>
    fc.assert(
      fc.property(fc.jsonValue(), fc.array(fc.jsonValue()), async (other, items) => {
        const text = JSON.stringify({ before: other, items, after: other })
        const expected = items.map((item) => JSON.stringify(item))
        expect(await read(text, { arrayField: 'items' })).toEqual(expected)
      }),
      { numRuns: 20 },
    ))

  test.each([
    [
      '{"a":[1]}\n{"b":[2],"a":null}',
      "line 2 of standard input has no array 'a': its field 'a' is null. To take such objects as empty pages, pass --allow-missing-array",
    ],
    ['{"a":[1]}\n{"b":[2],"c":1}', "has no array 'a'. Its fields are b, c. To take such objects"],
    ['{"a":[1],"a":[2]}', "more than one array 'a'"],
    ['{"a":[1,{"b":}]}', 'Element 2 of a in line 1 of standard input is not valid JSON'],
    ['{"a":[1 2]}', 'expected a comma'],
    ['{"a":[1,]}', 'expected a value'],
    ['{"a":[1]', 'ends within a JSON document'],
    ['{"a":[1],"b":"cut\n{"a":[2],"b":"cut\n', 'ends within a string'],
    ['{"a":[1]}\n# end', "--comment '#'"],
  ])('%j is refused after its first element', async (text, fault) => {
    expect(await read(text, { arrayField: 'a' })).toEqual(['1', expect.stringContaining(fault)])
  })

  test('an element arrives before its line ends, also with --comment', async () => {
    const pipe = new PassThrough()
    const input = await openInput('-', { input: pipe, signal })
    const records = recordsOf(input, { arrayField: 'a', comment: ['#'] }, async () => undefined)
    pipe.write('# first\n{"a":[{"b":1},{"b"')
    expect((await records.next()).value).toEqual([
      { payload: Buffer.from('{"b":1}'), place: 'Element 1 of a in line 2 of standard input' },
    ])
    await records.return(undefined)
  })
})

describe('--allow-missing-array', () => {
  const options = { arrayField: 'a.b', allowMissingArray: true }

  test('takes a null or missing array as empty, and counts such pages', async () => {
    const notes: string[] = []
    const text = '{"a":{"b":[1]}}\n{"error":429}\n{"a":null}{"a":{"b":null}}{"a":{}}{"a":{"b":[2]}}'
    expect(await read(text, options, notes)).toEqual(['1', '2'])
    expect(notes[0]).toMatch(/line 2 .* empty page. Its fields are error. Further such objects: 3$/)
  })

  test('doubts a path that no page has', async () => {
    const notes: string[] = []
    expect(await read('{"a":{"c":[1]}}', options, notes)).toEqual([])
    expect(notes[0]).toMatch(/Its fields are a.c. No object there has that array/)
  })

  test.each(['{"a":{"b":{"c":1}}}', '{"a":{"b":nul}}', '{"a":"x"}', '{"a":[{"b":[1]}]}'])(
    'refuses %s, whose value may hold events',
    async (text) => {
      expect(await read(text, options)).toEqual([expect.stringContaining('another kind of value')])
    },
  )
})

describe.each<[string, InputOptions, string]>([
  ['Element 1 of a', { arrayField: 'a' }, '{"a":[{"b":%}]}'],
  ['The event in line 1', { format: 'json' }, '[{"b":%}]'],
])('%s, above the size of an event', (place, format, text) => {
  const options = { ...format, needsJson: true, recordBytesMax: async () => 2 ** 24 }
  const firstOf = async (value: string): Promise<unknown> => {
    const input = await openInput('-', {
      input: chunksOf(text.replace('%', value), 2 ** 20),
      signal,
    })
    return (await recordsOf(input, options, async () => undefined).next()).value
  }

  test('is refused before it is parsed', async () => {
    await expect(firstOf('?'.repeat(18 * 2 ** 20))).rejects.toThrow(
      new RegExp(`^${place} .* more than 16 MiB`),
    )
  })

  test('is read if only its white space makes it so large', async () => {
    const records = await firstOf(`${' '.repeat(18 * 2 ** 20)}1`)
    expect(records).toMatchObject([{ payload: Buffer.from('{"b":1}') }])
  })
})

describe('--comment', () => {
  const rows = ['{"a":"1","b":"x"}', '{"a":"2","b":"#y"}']

  test.each<[string, InputOptions]>([
    ['# 5" disks, "new\na;b\n1;x\n#;\n  ¶ c\n2;#y\n#end', { format: 'csv' }],
    ['#a\r\na,b\r\n#,"\r\n1,x\r\n2,#y\r\n', { format: 'csv' }],
    ['#a\ra,b\r1,x\r#,"\r2,#y\r', { format: 'csv' }],
    ['#Fields: a b\n1 x\n#Fields: a b\n2 #y\n', { delimiter: ' ', columns: ['a', 'b'] }],
    [`#a\n${rows[0]}\n\t¶ c\n${rows[1]}`, {}],
    [`¶ "\n[\n${rows[0]},\n  # c\n${rows[1]}\n]`, {}],
  ])('leaves out the comments of %j', async (text, options) => {
    const notes: string[] = []
    expect(await read(text, { comment: ['#', '¶ '], ...options }, notes)).toEqual(rows)
    expect(notes).toEqual([])
  })

  test('keeps quoted values, an empty first cell, and the numbers of the lines', async () => {
    const text = 'a\tb\n"#1"\t"x""\n#2"\n#\n\t#3\n#\nshort\n'
    expect(await read(text, { format: 'tsv', comment: ['#'] })).toEqual([
      '{"a":"#1","b":"x\\"\\n#2"}',
      '{"a":"","b":"#3"}',
      expect.stringContaining('Line 7 '),
    ])
  })

  test('finds a header below more comments than a sample holds', async () => {
    const text = `${`#${'x'.repeat(2000)}\n`.repeat(600)}a;b\n1;x\n2;#y\n`
    expect(await read(text, { format: 'csv', comment: ['#'] }, [], 1000)).toEqual(rows)
  })

  test('keeps a last line that is only the beginning of a prefix', async () => {
    expect(await read('a\n/', { comment: ['//'] })).toEqual(['a', '/'])
  })

  test('sees the same quoted values as the parser of tables', () =>
    fc.assert(
      fc.property(
        fc.array(fc.constantFrom('"', ',', '\n', '\n#', 'a', 'b c'), { size: 'medium' }),
        async (parts) => {
          const text = `${parts.join('')}\n`
          const options = { relax_quotes: true, relax_column_count: true }
          const expected: unknown[] = []
          const found: unknown[] = []
          try {
            const on_record = (record: string[]) => void (record.join() && expected.push(record))
            parse(text, { comment: '#', comment_no_infix: true, on_record, ...options })
          } catch {
            expected.push('invalid')
          }
          const syntax = { delimiter: ',', lineEnd: '\n', isSpaced: false, comment: ['#'] } as const
          try {
            for await (const rows of tableRowsOf(chunksOf(text, 3), syntax))
              found.push(...rows.map(({ record }) => record).filter((record) => record.join()))
          } catch {
            found.push('invalid')
          }
          expect(found).toEqual(expected)
        },
      ),
    ))

  test('the error does not propose a prefix with which a stored row begins', async () => {
    expect((await read('a,b\n1,2\n# c\n', { format: 'csv' })).at(-1)).toContain("--comment '#'")
    expect((await read('a,b\n#1,2\n# c\n', { format: 'csv' })).at(-1)).not.toContain('--comment')
  })
})

describe('--skip-footer', () => {
  test.each([
    ['a,b\n1,ä\nTotal,"3\n(1 row)', 2],
    ['a,b\r\n1,ä\r\n\r\nTotal,3\r\n\r\n \r\n', 1],
    ['a,b\r\r\n1,ä\r\r\n\r\r\nTotal,3\r\r\n', 2],
    ['a,b\r1,ä\rTotal,3\r', 1],
  ])('leaves out the end of %j, and shows it', async (text, skipFooter) => {
    const notes: string[] = []
    expect(await read(text, { format: 'csv', skipFooter }, notes)).toEqual(['{"a":"1","b":"ä"}'])
    expect(notes[0]).toContain('It begins with: Total,')
  })

  test('refuses to leave nothing', async () => {
    expect(await read('a\nb\n', { skipFooter: 2 })).toEqual([
      expect.stringContaining('leaves nothing'),
    ])
  })
})

describe('--literal-quotes', () => {
  test.each<[string, InputOptions, RegExp]>([
    ['a\tb\n1\t5" x\n2\t"y"\n3\t"z"', { format: 'tsv' }, /Line 3 .* line 2 .* --literal-quotes/],
    ['a§b\n"1"§x\n2§y "z"', { delimiter: '§' }, /Line 2 .* line 3 .* --literal-quotes/],
  ])('an error names it if %j loses marks beside bare ones', async (text, options, error) => {
    expect(await read(text, options)).toEqual([expect.any(String), expect.stringMatching(error)])
  })

  test.each<[string, InputOptions]>([
    ['a,b\n"1","5"" x"\n"","""y"""', {}],
    ['a, b\n"1",  "5"" x"\n, "y"', {}],
    ['a,b\n1,5" x\n2,"y" z', {}],
    ['a,b\n1,5" x\n2,"y,z"', {}],
    ['a|b\n1|5" x\n2|"y|z"', { delimiter: '|' }],
    ['a|b\n1|5" x\n2|"y"', { delimiter: '|', format: 'csv' }],
    ['a,b\n1,5" x\n2,"y"', { literalQuotes: true }],
  ])('nothing names it for %j with %j', async (text, options) => {
    const notes: string[] = []
    expect(await read(text, { delimiter: ',', ...options }, notes)).toHaveLength(2)
    expect(notes).toEqual([])
  })

  test.each([
    ['\t', '\n'],
    [' ', '\r\n'],
    ['§', '\r'],
  ])('keeps each mark between %j and %j', async (delimiter, lineEnd) => {
    const values = ['"open', 'close"', '"both"', '"', '""', 'in"side', '"ä"ö']
    const rows = values.map((value) => `${value}${delimiter}${value}`)
    const text = [`a${delimiter}b`, ...rows].join(`${lineEnd}#${delimiter}"${lineEnd}`)
    expect(await read(text, { delimiter, comment: ['#'], literalQuotes: true })).toEqual(
      values.map((value) => JSON.stringify({ a: value, b: value })),
    )
  })

  test.each(['a\tb\tc\n1\tx\n', 'a\tb\tc\n1\t"x"\n', 'a\tb\n1\t"x\ty"\tz\n'])(
    'the error for %j does not name it, because it would not help',
    async (text) => {
      const error = (await read(text, { format: 'tsv' })).at(-1)
      expect(error).toContain('Line 2')
      expect(error).not.toContain('--literal-quotes')
    },
  )

  test.each([
    'a\tb\n1\t"x\n2\ty\n',
    'a\tb\n1\t"x\n2\t"y\n',
    'a\tb\n"x\ty"\n2\ty\n',
    'a\tb\n"x\t1\n2\ty"\n',
    'a\tb\n1\t"x\ny"\t2\n',
  ])('the error for %j names it', async (text) => {
    expect((await read(text, { format: 'tsv' })).at(-1)).toContain('--literal-quotes')
    expect(await read(text, { format: 'tsv', literalQuotes: true })).toHaveLength(2)
  })
})
