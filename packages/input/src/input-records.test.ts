import { PassThrough, Readable } from 'node:stream'
import { gzipSync } from 'node:zlib'
import { describe, expect, test } from 'vitest'
import type { InputError } from './input-error.js'
import { openInput } from './bytes/input.js'
import { type InputOptions, recordsOf } from './input-records.js'
import { jsonObjectOf } from './events/json-fields.js'

const lines = '{"a":1.0}\n{"a":"ä"}\n'

describe('input in a recognised form is read', () => {
  test.each([
    ['LF', lines],
    ['CR LF and an empty last line', '{"a":1.0}\r\n{"a":"ä"}\r\n\r\n'],
    ['no end of the last line', lines.trimEnd()],
    ['a byte order mark', `\ufeff${lines}`],
    ['one in each line, as cat joins files', lines.replaceAll('{', '\ufeff{')],
    ['UTF-16', Buffer.from(`\ufeff${lines}`, 'utf16le')],
    ['gzip', gzipSync(lines)],
    ['UTF-16 in gzip', gzipSync(Buffer.from(`\ufeff${lines}`, 'utf16le'))],
    ['an array on one line', '[{"a":1.0}, {"a":"ä"}]\n'],
    ['an indented array', '[\n  {\n    "a": 1.0\n  },\n  { "a": "ä" }\n]\n'],
    ['indented documents', '{\n  "a": 1.0\n}\n{\n  "a": "ä" }'],
    ['the line ends of old Macs', '{"a":1.0}\r{"a":"ä"}\r'],
    ['an array with its elements on lines', '[\n{"a":1.0},\n{"a":"ä"}\n]'],
  ])('%s', async (_title, input) => {
    expect(await read(input)).toEqual(['{"a":1.0}', '{"a":"ä"}'])
    // The result must not depend on how a pipe splits the input.
    expect(await read(input, {}, 1)).toEqual(['{"a":1.0}', '{"a":"ä"}'])
  })

  test.each([
    ['lines of a log that begin with brackets', ['[INFO] started', '[2026-01-05 10:00] ended']],
    ['JSON arrays', ['[{"a":1}]', '[{"a":2}]']],
    ['a JSON array of numbers', ['[1,2]']],
    ['text', ['Faust, part one', 'Egmont']],
    ['objects and text', ['{"a":1}', 'a stack trace']],
  ])('%s stay lines', async (_title, expected) => {
    expect(await read(expected.join('\n'))).toEqual(expected)
  })

  test('an indented array of other values is one event', async () => {
    expect(await read('[\n  1.0,\n  [2]\n]')).toEqual(['[1.0,[2]]'])
  })

  test('an array without elements has no event', async () => {
    expect(await read('[]')).toEqual([])
  })

  test.each([
    ['{"a":1}\nError: failed\n  at main\n{ a: 1 }', 'Line 2 of standard input is not JSON'],
    ['started\n{"a":\n{\n"a":3\n}', 'Line 2 of standard input starts like JSON but is not valid'],
  ])('a program may print text and JSON: %j', async (input, note) => {
    const notes: string[] = []
    expect(await read(input, {}, undefined, notes)).toEqual(input.split('\n'))
    expect(notes).toEqual([expect.stringContaining(note)])
  })

  test('a line is available before the next one arrives', async () => {
    const input = new PassThrough()
    const records = await recordsIn(input)
    for (const text of ['Faust', '{"a":1}']) {
      input.write(`${text}\n`)
      expect(await next(records)).toEqual([text])
    }
  })

  test('lines that begin like comments do not wait for the end of a pipe', async () => {
    const input = new PassThrough()
    input.write('#ff0000\n#00ff00\n')
    expect(await next(await recordsIn(input))).toEqual(['#ff0000', '#00ff00'])
  })

  test.each([
    ['windows-1252', '4dfc6c6c65722080', 'Müller €'],
    ['euc-kr', '8c63bee7b2e1', '똠양꿍'],
    ['big5', 'b260a4f496f5', '深水埗'],
    ['utf-16be', 'd83dde00', '😀'],
  ])('the encoding %s is read if it is named', async (encoding, digits, text) => {
    for (const chunkBytes of [1, Infinity])
      expect(await read(Buffer.from(digits, 'hex'), { encoding }, chunkBytes)).toEqual([text])
  })

  test.each([Buffer.from(lines, 'utf16le'), Buffer.from(lines, 'utf16le').swap16()])(
    'UTF-16 without a mark is read with the encoding that its error names (%#)',
    async (input) => {
      const { advice } = (await read(input).catch((error: unknown) => error)) as InputError
      const encoding = /--encoding ([\w-]+)/.exec(advice!)![1]!
      expect(await read(input, { encoding }, 1)).toEqual(['{"a":1.0}', '{"a":"ä"}'])
    },
  )

  test.each(['utf-16le', 'utf-16be'])(
    '%s is told from the other byte order and from UTF-32',
    async (encoding) => {
      const bytesOf = (text: string) =>
        encoding === 'utf-16le'
          ? Buffer.from(text, 'utf16le')
          : Buffer.from(text, 'utf16le').swap16()
      for (const text of ['a一', '一a', '一月'])
        expect(await read(bytesOf(text), { encoding })).toEqual([text])
      await expect(read(bytesOf(lines).swap16(), { encoding })).rejects.toThrow(
        'as text in UTF-16 does',
      )
    },
  )

  test('the zero bytes that a crash leaves in a log stay in their line', async () => {
    expect(await read('started\n\0\0\0started\n')).toEqual(['started', '\0\0\0started'])
  })
})

describe('ambiguous or damaged input is refused with the reason', () => {
  test.each([
    ['another encoding', Buffer.from('a\nMüller', 'latin1'), 'standard input is not valid UTF-8'],
    [
      'half a character at the end',
      Buffer.from('aä').subarray(0, 2),
      'standard input is not valid UTF-8',
    ],
    ['xz', Buffer.from('fd377a585a000004', 'hex'), 'is compressed (xz)'],
    ['a zip archive', Buffer.from('504b030414000000', 'hex'), 'is compressed (a zip archive)'],
    ['UTF-32', Buffer.from('fffe000061000000', 'hex'), 'as text in UTF-32 does'],
    ['UTF-16 that was cut off', Buffer.from('fffe610062', 'hex'), 'is not valid UTF-16LE'],
    ['JSON that was cut off', '{\n  "a": 1\n', 'not valid JSON from line 1 on: the input ends'],
    ['an array that was cut off', '[\n{"a":1},\n', 'not valid JSON from line 3 on: the input ends'],
    [
      'JSON with a mistake',
      '[\n{"a":1},\n{"a":tru}\n]',
      'line 3 of standard input is not valid JSON',
    ],
    [
      'a line that was cut off',
      '{"a":1}\n{"a":"Ste\n{"a":3}',
      'Line 2 of standard input is not valid JSON',
    ],
    ['a first line with NaN', '{"a":NaN}\n{"a":2}', 'Line 1 of standard input is not valid JSON'],
    ['JSON with a word behind it', '{\n}\nend', 'not valid JSON from line 3 on'],
  ])('%s', async (_title, input, message) => {
    await expect(read(input)).rejects.toThrow(message)
    await expect(read(input, {}, 1)).rejects.toThrow(message)
  })

  test('an invalid byte is placed after the lines that have been read', async () => {
    await expect(read(Buffer.from('one\ntwo\nMüller', 'latin1'), {}, 1)).rejects.toThrow(
      'after line 2',
    )
  })

  test.each<InputOptions>([
    { format: 'json' },
    { format: 'tsv' },
    { delimiter: ';' },
    { columns: ['a'] },
  ])('the encoding bytes with %j', async (options) => {
    await expect(read('[]', { encoding: 'bytes', ...options })).rejects.toThrow('only with lines')
  })

  test('the rest of a broken line of JSON is a bad row too', async () => {
    const bad: string[] = []
    const onBadRow: InputOptions['onBadRow'] = (_, { payload }) => void bad.push(String(payload))
    expect(await read('{"a":1}\n{"a":"Ste\nlla"}\n{"a":3}', { onBadRow })).toEqual([
      '{"a":1}',
      '{"a":3}',
    ])
    expect(bad).toEqual(['{"a":"Ste', 'lla"}'])
  })

  test('binary lines are stored unchanged with the encoding bytes', async () => {
    const input = Buffer.from('00ff0a61000d0a', 'hex')
    expect(await read(input, { encoding: 'bytes' })).toEqual(['\0\ufffd', 'a\0'])
  })
})

describe('a table', () => {
  const csv: InputOptions = { format: 'csv' }
  const rows = ['{"name":"Faust","price":"1,50"}', '{"name":"Egmont","price":"02"}']

  test.for([',', ';', '\t', ' ', '§'])(
    'white space beside a quoted value keeps no marks, with the delimiter %j',
    async (delimiter) => {
      const space = delimiter === '\t' ? ' ' : '\t'
      const written = (text: string): string =>
        text.replaceAll('|', delimiter).replaceAll('_', space)
      const input = written('a|b|c\n_"1|5"|"x\n|_""_|\ny"_|"""z"""_\r\n')
      const row = { a: written('_1|5'), b: written('x\n|_"_|\ny_'), c: written('"z"_') }
      for (const bytes of [1, Infinity])
        expect(await read(input, { format: 'csv', delimiter }, bytes)).toEqual([
          JSON.stringify(row),
        ])
    },
  )

  test.each([
    ['commas', 'name,price\nFaust,"1,50"\nEgmont,02\n'],
    ['semicolons, as Excel writes it in Europe', '\ufeffname;price\r\nFaust;1,50\r\nEgmont;02\r\n'],
    ['tabs', 'name\tprice\nFaust\t1,50\nEgmont\t02'],
    ['its delimiter in the first line', 'sep=;\nname;price\nFaust;1,50\nEgmont;02\n'],
    ['a title above the header', 'Books\n\nname;price\nFaust;1,50\nEgmont;02\n'],
    ['a comma in its title', 'Books, May\nname;price\nFaust;1,50\nEgmont;02\n'],
    ['empty rows and an empty column', 'name,price,\nFaust,"1,50",\n,,\nEgmont,02,\n,,\n'],
    ['spaces behind its delimiters', 'name, price\nFaust, "1,50"\nEgmont, 02\n'],
    ['several kinds of line ends', 'name;price\r\nFaust;1,50\n  \nEgmont;02\r\n'],
    ['the line ends of old Macs', 'name;price\rFaust;1,50\rEgmont;02\r'],
  ])('with %s', async (_title, input) => {
    expect(await read(input, csv)).toEqual(rows)
    expect(await read(input, csv, 1)).toEqual(rows)
  })

  test('values keep quotation marks and line breaks, and columns keep their order', async () => {
    const input = '2026,2025,__proto__\n"a ""b""\nc",5" pipe,x\n'
    expect(await read(input, csv)).toEqual([
      '{"2026":"a \\"b\\"\\nc","2025":"5\\" pipe","__proto__":"x"}',
    ])
  })

  test('commas in a title and in all rows do not change the delimiter', async () => {
    const input = 'Books, May\nname;price\nFaust;1,50\nFaust;1,50\n'
    expect(await read(input, csv)).toEqual([rows[0], rows[0]])
  })

  test('a single column needs no delimiter', async () => {
    expect(await read('name\nFaust\n', csv)).toEqual(['{"name":"Faust"}'])
  })

  test('a skipped title is reported, and so is a table that was read as lines', async () => {
    const notes: string[] = []
    await read('Books\nname;price\nFaust;1\n', csv, undefined, notes)
    await read('name,price\nFaust,1\n', {}, undefined, notes)
    expect(notes.join('')).toMatch(
      /Line 1 of standard input is a title above .*: Books\n.*looks like a table.*--format csv/s,
    )
  })

  test.each([
    ['a repeated number in the header', '1,1\n1,2\n', 'must contain column names'],
    ['no header', 'Faust,1.5\nEgmont,2\n', 'must contain column names, but contains the value 1.5'],
    ['a short row', 'a,b,c\n1,2,3\n"4\n",5\n', 'Line 3 of standard input has 2 values for 3'],
    ['a value without a name', 'a,b\n1,2,3\n', 'Line 2 of standard input has a value in column 3'],
    ['two delimiters', 'a;b,c\n1;2,3\n', 'cannot be detected'],
    ['an open quotation mark', 'a,b\n1,"2\n', 'is not a valid table'],
  ])('with %s is refused', async (_title, input, message) => {
    await expect(
      read(input, { ...csv, ...(message.includes('detected') ? {} : { delimiter: ',' }) }),
    ).rejects.toThrow(message)
  })
})

async function recordsIn(
  input: Readable,
  options: InputOptions = {},
  notes: string[] = [],
): Promise<AsyncGenerator<{ payload: Uint8Array }[]>> {
  const opened = await openInput('-', { input, signal: new AbortController().signal })
  return recordsOf(
    opened,
    options,
    async (note) =>
      void notes.push(`${note}
`),
  )
}

describe('a line that is no data is named', () => {
  const csv = { format: 'csv' } as const
  const table = 'item,cents\nFaust,5\nEgmont,7\n'

  test.each<[string, InputOptions, number, string | string[]]>([
    ['```json\n{"a":1}\n```', {}, 3, 'Line 1 of standard input is not JSON'],
    ['{"a":1}\n// next\n# last', {}, 3, 'Line 2 of standard input is not JSON'],
    ['{"a":1}\n\ufeff# next file', {}, 2, 'Line 2 of standard input is not JSON'],
    [
      `\`\`\`csv\n${table}`,
      csv,
      2,
      'Line 1 of standard input is a Markdown fence above the header',
    ],
    [
      `# by Anna, Weimar, 2026\n${table}`,
      csv,
      2,
      'Line 1 of standard input is a comment above the header',
    ],
    [`${table}Totales,12`, csv, 3, 'Line 4 of standard input looks like a row of totals'],
    [`${table}Total,12\n\n`, csv, 3, 'Line 4 of standard input looks like a row of totals'],
    [
      `${table}${'Subtotal,1\nUrfaust,1\nTasso,1\n'.repeat(3)}Grand Total,6`,
      csv,
      12,
      'Line 13 of standard input looks like a row of totals',
    ],
    [
      `${table}${',1\n'.repeat(4)}Total,16`,
      csv,
      7,
      'Line 8 of standard input looks like a row of totals',
    ],
    [`${table}**Total**,12`, csv, 3, 'Line 4 of standard input looks like a row of totals'],
    ['{"a":1}\n#{"a":2}', {}, 2, 'Line 2 of standard input is not JSON'],
    ['//note\n{"a":1}', {}, 2, 'Line 1 of standard input is not JSON'],
    [`#exported today,by Anna\n${table}`, csv, 3, 'Line 1 of standard input looks like a comment'],
    [`#by Anna,Weimar,2026\n${table}`, csv, 2, 'Line 1 of standard input is a comment above'],
    ['#id,name\n1,Anna', csv, 1, 'Line 1 of standard input looks like a comment'],
    ['#id;price\na;1,50', csv, 1, 'Line 1 of standard input looks like a comment'],
    [`#Exported,shop,anna\n${table}`, csv, 2, 'Line 1 of standard input is a comment above'],
    ['#a\tb\tc\nd\te\nf\tg', { format: 'tsv' }, 1, 'Line 1 of standard input is a comment above'],
    ['  {"a":1}\n#note', {}, 2, 'Line 2 of standard input is not JSON'],
    ['Here it is:\n[\n  {"a":1}\n]', {}, 4, 'Line 2 of standard input starts like JSON'],
  ])('in a note: %j', async (input, options, count, note) => {
    for (const chunkBytes of [1, Infinity]) {
      const notes: string[] = []
      expect(await read(input, options, chunkBytes, notes)).toHaveLength(count)
      expect(notes).toEqual([note].flat().map((text): unknown => expect.stringContaining(text)))
    }
  })

  test.each<[string, InputOptions, string]>([
    ['```json\n[{"a":1}]\n```', { format: 'json' }, 'Line 1 of standard input is a Markdown fence'],
    ['[\n{"a":1},\n// next\n{"a":2}\n]', {}, 'Line 3 of standard input is a comment'],
    ['{\n  // the "id\n  "a": 1\n}', {}, 'Line 2 of standard input is a comment'],
    ['[\n{"a":1}, // urgent\n{"a":2}\n]', {}, 'not valid JSON from line 2 on'],
    ['[\n1,\n# next\n2]', {}, 'Line 3 of standard input is a comment'],
    ['{\n  # id\n  "a": 1\n}', {}, 'Line 2 of standard input is a comment'],
    [`${table}\`\`\``, csv, 'Line 4 of standard input is a Markdown fence'],
    [`${table}# the end`, csv, 'Line 4 of standard input is a comment'],
    ['a,b,c\n1,2,3\nTotal,3\n', csv, 'Line 3 of standard input looks like a row of totals'],
    ['```json\n[\n  {"a":1}\n]\n```\n', {}, 'Line 1 of standard input is a Markdown fence'],
    ['```json\r\n[{"a":1},{"a":2}]\r\n```', {}, 'Line 1 of standard input is a Markdown fence'],
    ['\n//note\n// more\n{\n"a":1\n}', {}, 'Line 2 of standard input is a comment'],
    ['/**\n * Orders\n */\n[\n{"a":1}\n]', {}, 'Line 1 of standard input is a comment'],
    [`${table}Total,12\nMade by the shop\n`, csv, 'Line 5 of standard input has 1 values'],
    ['a;b\nx;2\nMade in Weimar, today\n', csv, 'Line 3 of standard input has 1 values'],
    ['//a\n//b\n//c\n  [\n{"a":1}\n]', {}, 'Line 1 of standard input is a comment'],
    ['#\n# Orders\n#\n[{"a":1}]', {}, 'Line 1 of standard input is a comment'],
    [
      'Here it is:\n\n```json\n[\n{"a":1}\n]\n```',
      {},
      'Line 3 of standard input is a Markdown fence',
    ],
    [`${table}Total,1,200`, csv, 'Line 4 of standard input looks like a row of totals'],
    [
      'name;city\nMeier, Anna;Bonn\nKurz, Bo;Ulm\nWeimar, May',
      csv,
      'Line 4 of standard input has 1 values',
    ],
  ])('in an error: %j', async (input, options, message) => {
    await expect(read(input, options, 1)).rejects.toThrow(message)
    await expect(read(input, options)).rejects.toThrow(message)
  })

  test.each<[string, InputOptions]>([
    ['#,colour\n#ff0000,red\n#00ff00,green', csv],
    [`${table}Totally new,3`, csv],
    ['#1 is done\n-5\n/var/log\n<b>', {}],
    ['```\n{"a":NaN}', { needsJson: true }],
    ['id,brand,litres\n1,Total,5\n2,Aral,4\n3,Total,7', csv],
  ])('but not in %j', async (input, options) => {
    const notes: string[] = []
    await read(input, options, undefined, notes)
    expect(notes).toEqual([])
  })

  test('if its fields are needed', () => {
    const record = { payload: Buffer.from('```json'), place: 'Line 1' }
    expect(() => jsonObjectOf(record)).toThrow('Line 1 is a Markdown fence, not JSON')
  })
})

/** Returns the payloads of an input as text. The input arrives in chunks of `chunkBytes`. */
async function read(
  input: string | Uint8Array,
  options?: InputOptions,
  chunkBytes = Infinity,
  notes?: string[],
): Promise<string[]> {
  const bytes = Buffer.from(input)
  const chunks: Buffer[] = []
  for (let at = 0; at < bytes.length; at += chunkBytes) {
    chunks.push(bytes.subarray(at, at + chunkBytes))
  }
  const payloads: string[] = []
  for await (const records of await recordsIn(Readable.from(chunks), options, notes)) {
    payloads.push(...records.map(({ payload }) => String(payload)))
  }
  return payloads
}

async function next(records: AsyncGenerator<{ payload: Uint8Array }[]>): Promise<string[]> {
  const { value } = (await records.next()) as { value: { payload: Uint8Array }[] }
  return value.map(({ payload }) => String(payload))
}
