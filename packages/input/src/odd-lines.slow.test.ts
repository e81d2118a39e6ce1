import { Readable } from 'node:stream'
import * as fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import { runCount } from '../../core/tests-support/seeds.js'
import { recordsOf } from './input-records.js'

const runs = { seed: 33, numRuns: runCount(600) }
const comments = fc.array(
  fc.constantFrom(
    '#',
    '# Orders',
    '//by anna',
    '-- a; b; c; d',
    '#a,b,c,d',
    '#a\tb\tc\td',
    '  #x',
    '```',
  ),
  { maxLength: 4 },
)
const chunkBytes = fc.constantFrom(7, Infinity)

test('a table is read rightly, and a note or an error names each odd line', async () => {
  const tables = fc.record({
    delimiter: fc.constantFrom(',', ';', '\t', '|'),
    isNamed: fc.boolean(),
    above: comments,
    columns: fc.constantFrom(2, 3),
    count: fc.constantFrom(1, 2, 3, 8, 30),
    hasCommas: fc.boolean(),
    totals: fc.constantFrom<string[]>(
      [],
      ['Total', '9'],
      ['', 'Sum:', '9'],
      ['Total', '1', '2', '3'],
    ),
    footer: fc.array(fc.constantFrom('Made by the shop', 'Weimar, May', 'a, b, c', '```'), {
      maxLength: 2,
    }),
    end: fc.constantFrom('\n', '\r\n'),
    chunkBytes,
  })
  const property = fc.property(tables, async (table) => {
    const { delimiter, above, columns, totals, footer } = table
    // The docs say that a footer with a value for each column is a row.
    fc.pre(footer.every((line) => line.split(delimiter).length !== columns))
    const names = ['name', 'price', 'city'].slice(0, columns)
    const name = table.hasCommas && delimiter !== ',' ? 'Meier, Anna' : 'Anna'
    const rows = Array.from({ length: table.count }, (_, at) =>
      [name, `${at}`, 'Ulm'].slice(0, columns),
    )
    const body = [names, ...rows, ...(totals.length > 0 ? [totals] : [])]
    const lines = [...above, ...body.map((cells) => cells.join(delimiter)), ...footer]
    const { events, said, hasStopped } = await read(
      't.csv',
      lines.join(table.end),
      table.chunkBytes,
      table.isNamed ? delimiter : undefined,
    )

    const expected = rows.map((row) =>
      JSON.stringify(Object.fromEntries(names.map((key, at) => [key, row[at]]))),
    )
    expect(events.slice(0, rows.length)).toEqual(
      expected.slice(0, hasStopped ? events.length : undefined),
    )
    const hasOddTotals = totals.length > 0 && totals.length !== columns
    expect(hasStopped).toBe(hasOddTotals || footer.length > 0)
    const behind = above.length + rows.length + 2
    if (hasStopped)
      expect(said).toContain(`Line ${hasOddTotals ? behind : above.length + body.length + 1} of`)
    else {
      for (const at of above.keys()) expect(said).toContain(`Line ${at + 1} of`)
      if (totals.length > 0)
        expect(said).toContain(`Line ${behind} of t.csv looks like a row of totals`)
      else expect(events).toEqual(expected)
    }
  })
  await fc.assert(property, runs)
})

test('a file stores nothing of JSON behind remarks, and the error names the first one', async () => {
  const documents = fc.constantFrom('[\n  {"a": 1}\n]', '  {\n"a": 1\n}', '[{"a":1},{"a":2}]')
  const property = fc.property(comments, documents, chunkBytes, async (above, json, bytes) => {
    fc.pre(above.length > 0)
    const { events, said, hasStopped } = await read('t.json', [...above, json].join('\n'), bytes)
    expect({ events, hasStopped }).toEqual({ events: [], hasStopped: true })
    expect(said).toMatch(/Line 1 of t.json is a (comment|Markdown fence)/)
  })
  await fc.assert(property, { ...runs, numRuns: runCount(200) })
})

test('a long banner does not hide the JSON of a file', async () => {
  const { events, said } = await read('t.json', `${'//x\n'.repeat(50_000)}[\n{"a":1}\n]`, 65_536)
  expect(events).toEqual([])
  expect(said).toContain('Line 1 of t.json is a comment')
})

test.each([
  ['email\na@x.org\nb@x.org\nMade by the shop, May\n', 'Line 4 of t.csv has a value in column 2'],
  ['company\nAcme\nGlobex\nInitech, Inc.\n', 'Line 4 of t.csv has a value in column 2'],
  ['email,,\na@x.org,,\n', 'a title, but no row'],
  [`email,,\n${'a@x.org,,\n'.repeat(500)}b,c,d\ne,,\n`, 'over 20 titles'],
])('the rows of a single column are not skipped as titles (%#)', async (text, message) => {
  const { said, hasStopped } = await read('t.csv', text, Infinity)
  expect(hasStopped).toBe(true)
  expect(said).toContain(message)
})

test.each(['A\nB\nC\n', 'Title,,\n'.repeat(8)])(
  'a short table may have many titles (%#)',
  async (titles) => {
    const { events } = await read('t.csv', `${titles}a,b,c\n1,2,3\n`, Infinity)
    expect(events).toEqual(['{"a":"1","b":"2","c":"3"}'])
  },
)

test('a single column may have delimiters in quoted values', async () => {
  const { events, said } = await read('t.csv', 'name\n"Meier, Anna"\n"Kurz; Bo"\n', 7)
  expect(events).toEqual(['{"name":"Meier, Anna"}', '{"name":"Kurz; Bo"}'])
  expect(said).toBe('')
})

test.each(['    ~~~~~^^^^^^', '~~~~~~~~~~'])('%j in a log is no fence', async (line) => {
  const lines = ['INFO started', line, '{', '  "port": 80', '}']
  const { events, said } = await read('t.log', lines.join('\n'), 7)
  expect(events).toEqual(lines)
  expect(said).not.toContain('fence')
})

test.each(['/*!\n * Orders\n */', '/*Orders\n  of today*/'])(
  '%j does not hide JSON',
  async (banner) => {
    const { events, said } = await read('t.json', `${banner}\n[\n{"a":1}\n]\n`, 7)
    expect(events).toEqual([])
    expect(said).toContain('Line 1 of t.json is a comment')
  },
)

test('the error at a fence behind prose says that its advice removes earlier lines', async () => {
  const chunks = ['Here it is:\n```json\n', '[\n{"a":1}\n]\n'].map((text) => Buffer.from(text))
  const input = Object.assign(Readable.from(chunks), {
    name: 'pipe',
    sizeBytes: undefined,
    bytesRead: 0,
  })
  const records = Readable.from(recordsOf(input, {}, async () => {}))
  await expect(records.toArray()).rejects.toMatchObject({ removesEarlierLines: true })
})

test.each(['#order,customer\n#1001,anna\n#1002,bo\nEnd\n', '# a,b\n# 1,anna\n(1 row)\n'])(
  'a table that skips lines and has no row is refused (%#)',
  async (text) => {
    const { said, hasStopped } = await read('t.csv', text, Infinity)
    expect(hasStopped).toBe(true)
    expect(said).toContain('a comment, but no row')
  },
)

test.each([7, Infinity])('20 titles are skipped in chunks of %d bytes', async (bytes) => {
  const text = `${'Title\n'.repeat(20)}a,b,c\n${'x,y,z\n'.repeat(30)}`
  const { events } = await read('t.csv', text, bytes)
  expect(events).toEqual(Array.from({ length: 30 }, () => '{"a":"x","b":"y","c":"z"}'))
})

test.each(['```{"a":"["}```', '# next'])(
  '%j is a bad row in a file that is named as JSON',
  async (line) => {
    expect(await read('t.jsonl', `{"a":1}\n${line}\n`, 7)).toEqual({
      events: ['{"a":1}'],
      said: expect.stringMatching(/^Line 2 of t.jsonl is a .*, not JSON$/),
      hasStopped: true,
    })
  },
)

test('a fence is named also if the bracket below it has a comment', async () => {
  expect(await read('t.json', '```json\n[ // orders\n{"a":1}\n]\n', Infinity)).toEqual({
    events: [],
    said: 'Line 1 of t.json is a Markdown fence, not JSON',
    hasStopped: true,
  })
})

test.each(['```json\n[ orders', '```[', 'Here:\n````md\n```json\n[', '```js\nconst all = ['])(
  'an open bracket stops the lines from a fence on (%#)',
  async (start) => {
    const { said, hasStopped } = await read('t.json', `${start}\n{"a":1}\n]\n`, Infinity)
    expect(hasStopped).toBe(true)
    expect(said).toContain('leaves a bracket open')
  },
)

test('a cell of 10 MB behind an empty cell is data', async () => {
  const text = `name,samples\nx,1\n,€ ${'1234 '.repeat(2e6)}\n`
  const { events, said } = await read('t.csv', text, 65_536)
  expect({ count: events.length, said }).toEqual({ count: 2, said: '' })
}, 120_000)

test.each([
  ['#order,customer\n#1001,anna\nEnd\nPage 1\n', 'one column, but comments with several'],
  ['# order;customer\n# 1001;anna\nEnd\nPage 1\n', 'one column, but comments with several'],
  [`#a,b,c\n${'#1,x,y\n'.repeat(500)}End,May\nPage,one\n`, 'comments with more values'],
  [
    '# by,"anna\na,b,c\n"x",y,z\nd,e,f\ng,h,i\n',
    'Line 1 of t.csv is a comment with an open quotation mark',
  ],
  [`${'# a long comment\n'.repeat(70_000)}a;b\nx;y\n`, 'too many comments'],
])('comments that may hide the table are refused (%#)', async (text, message) => {
  const { events, said, hasStopped } = await read('t.csv', text, 65_536)
  expect({ events, hasStopped }).toEqual({ events: [], hasStopped: true })
  expect(said).toContain(message)
})

test.each([
  ['', '# sensor'],
  ['', '#sensor'],
  ['Report\n', '# sensor'],
])('long comments do not hide the header (%#)', async (title, comment) => {
  const text = `${title}${`${comment} ${'x'.repeat(60)}\n`.repeat(1500)}name;city\nanna;Bonn\n`
  expect((await read('t.csv', text, 16_384)).events).toEqual(['{"name":"anna","city":"Bonn"}'])
})

test.each(['-- Anna', '```'])('%j in a quoted value is no remark', async (last) => {
  const body = `Hi, you, there\n${last}`
  const { events } = await read('t.csv', `body\n${`"${body}"\n`.repeat(8)}`, 7)
  expect(events).toEqual(Array.from({ length: 8 }, () => JSON.stringify({ body })))
})

test.each(['\n', '\r\n', '\r'])('a quoted %j counts as one line end', async (end) => {
  const rows = 'item,note,amount\na,"x\ny\nz",1\n\nb,"x\ny",2\n'
  const saidOf = async (last: string) =>
    (await read('t.csv', (rows + last).replaceAll('\n', end), 7)).said
  expect(await saidOf('Total,,3\n')).toContain('Line 8 of t.csv looks like a row of totals')
  expect(await saidOf('c,"open\n')).toMatch(/^\D*line 8$/)
})

describe.each(['\n', '\r\n', '\r', '\r\r\n'])('rows that end with %j', (end) => {
  test.each(['\n', '\r\n', '\r'])('keep a quoted %j in a name and in a value', async (inner) => {
    const text = [`"a${inner}b",c`, `"x${inner}y",1`, 'z,"2, 3"', ''].join(end)
    for (const bytes of [1, Infinity]) {
      const { events } = await read('t.csv', text, bytes)
      expect(events.map((event) => JSON.parse(event) as unknown)).toEqual([
        { [`a${inner}b`]: `x${inner}y`, c: '1' },
        { [`a${inner}b`]: 'z', c: '2, 3' },
      ])
    }
  })

  test.each([
    ['a row', ['id,text', '1,a', '2,"Best', '3,b', '4,The 12" one', '5,c'], 3, 5],
    ['a second value', ['id,text', '"1', '1","Best', '4,The 12" one'], 3, 4],
    ['the header', ['id,"text', '1,a', '2,The 12" one', '3,b'], 1, 3],
  ])('are not joined by a stray quotation mark in %s', async (_, lines, first, last) => {
    const { said, hasStopped } = await read('t.csv', lines.join(end), 1)
    expect(hasStopped).toBe(true)
    expect(said).toMatch(new RegExp(`Line ${first} of t.csv opens a quot.* in line ${last}`))
  })

  test('keep the quotation marks within their values', async () => {
    const text = ['id,text', `1,"""Bäst${end}one"" ever"`, '2,"Best" ever', '3,12" long'].join(end)
    for (const bytes of [1, Infinity]) {
      const { events } = await read('t.csv', text, bytes)
      const values = events.map((event) => (JSON.parse(event) as { text: string }).text)
      expect(values).toEqual([`"Bäst${end}one" ever`, '"Best" ever', '12" long'])
    }
  })
})

test.each([
  ['# say, "hi\nid, name, c\n1, a, x\n2, "b", y\n', 'is a comment with an open quotation mark'],
  [
    '# say, "hi\nid, name, c\n1, a, x\n2, "b", y\n3, c, z\n',
    'is a comment with an open quotation mark',
  ],
  ['id,"name\n1,a\n2,b"\n', 'begins a header of several lines'],
  ['id,"name\n1,a\n2,b"\n3,c\n', 'begins a header of several lines'],
  ['"name\na\nb"\n', 'begins a header of several lines'],
  ['id,"name\r1,a\r2,b"\r', 'begins a header of several lines'],
])('a header that may have taken in the rows is refused (%#)', async (text, message) => {
  const { events, said, hasStopped } = await read('t.csv', text, 7)
  expect({ events, hasStopped }).toEqual({ events: [], hasStopped: true })
  expect(said).toContain(`Line 1 of t.csv ${message}`)
})

test.each(['"# of\nitems",name', '#,"unit\nprice"'])('%j is a header', async (header) => {
  expect((await read('t.csv', `${header}\n1,a\n2,b\n`, 7)).events).toHaveLength(2)
})

describe.each([8000, 60_000])('a cell of %i lines', (count) => {
  const cell = 'Dear Lotte, come soon\n'.repeat(count)

  test.each([
    ['in the first row', `id;text\n1;"${cell}"\n2;short\n`],
    ['in each row', `id;text\n1;"${cell}"\n2;"${cell}"\n`],
    ['in a single column', `text\n"${cell}"\nshort\n`],
  ])('%s does not choose the delimiter', async (_, text) => {
    const { events, said } = await read('t.csv', text, 65_536)
    expect({ count: events.length, said }).toEqual({ count: 2, said: '' })
  })
})

test.each(['```\n', '# end', 'y,"open\n'])(
  'stored totals get a note if %j stops the table',
  async (last) => {
    const { events, said, hasStopped } = await read(
      't.csv',
      `a,b\n${'x,1\n'.repeat(30)}Total,30\n${last}`,
      1,
    )
    expect({ count: events.length, hasStopped }).toEqual({ count: 31, hasStopped: true })
    expect(said).toContain('Line 32 of t.csv looks like a row of totals')
  },
)

test.each(['sep=;\r', 'sep=;\r\r\n', 'sep=;;\n', 'sep=;,,\r\n'])(
  '%j takes no other line with it',
  async (first) => {
    const { events, said } = await read('t.csv', `${first}a;b\nx;1\nSum;1\n`, 1)
    expect(events).toEqual(['{"a":"x","b":"1"}', '{"a":"Sum","b":"1"}'])
    expect(said).toMatch(/^Line 4 of/)
  },
)

test('a line with text behind sep= is not skipped', async () => {
  expect((await read('t.csv', 'sep=,a\nx,y\n', 1)).events).toEqual(['{"sep=":"x","a":"y"}'])
})

test.each([
  ['"a,b",c', '  y'],
  ['"a,b", c', 'y'],
  ['5" disks, "c"', 'y'],
  ['# a,c', '  y'],
  ['"Weimar, May"\na,c', '  y'],
])('only the header of %j decides whether values keep their spaces', async (header, c) => {
  const { events } = await read('t.csv', `${header}\nx,  y\n`, 7)
  expect(JSON.parse(events[0]!)).toMatchObject({ c })
})

test('a doubled mark counts as one, also if text follows the quoted part', async () => {
  const { events } = await read('t.csv', 'a,b\nx,"a ""b"" c" d\n', 7)
  expect(JSON.parse(events[0]!)).toEqual({ a: 'x', b: '"a "b" c" d' })
})

test.each([
  '[{"a":1},]',
  '[{"a":1}] // all',
  '[{"a":1},{"a',
  'lla"}\n{"a":1}',
  'Here it is:\n[\n{"a":1}\n]',
])('a file that is named as JSON stops at %j', async (text) => {
  for (const name of ['t.json', 't.jsonl', 't.ndjson.gz']) {
    expect(await read(name, text, 7)).toEqual({
      events: [],
      said: `Line 1 of ${name} is not valid JSON`,
      hasStopped: true,
    })
  }
})

test.for([
  '{ // orders\n"a": 1\n}',
  ...[
    ' #orders',
    '# orders',
    '## orders',
    '#### orders',
    '--- orders',
    ' #',
    ' -- orders',
    ' <!-- orders -->',
  ].map((comment) => `{${comment}\n"a": 1\n}`),
  '[{ /* orders */\n"a": 1\n}]',
  '[ // orders\n{"a": 1}\n]',
  '{"a": "http://b\\"", # see [1\n"c": 2}',
])('a comment in the first line does not split %j into lines', async (text) => {
  for (const bytes of [1, Infinity]) {
    const { events, said } = await read('t.json', text, bytes)
    expect(events).toEqual([])
    expect(said).toMatch(/^(?=.*line 1\b).*not valid JSON/)
  }
})

test.for(['[ # 1] started', '[//host/a] open', '[####   ', '[#|INFO|', '{a:1} // {'])(
  '%j begins no JSON of several lines',
  async (line) => {
    expect((await read('t', `${line}\nnext\n`, Infinity)).events).toEqual([line, 'next'])
  },
)

test.for([
  ['#,name\n1,a,\n2,b,\n', '{"#":"1","name":"a"}'],
  ['#id,name\nx,a,\ny,b,\n', '{"#id":"x","name":"a"}'],
  ['# a, b\nx,y,z\n1,2,\n3,4,\n', '{"x":"1","y":"2","z":""}'],
  ['# Export\n#id,name\nx,a,\ny,b,\n', '{"#id":"x","name":"a"}'],
  ['id;Price, net\nx;1,5;\ny;2;\n', '{"id":"x","Price, net":"1,5"}'],
  ['# of items,name\n--,a\n--,b\n', '{"# of items":"--","name":"a"}'],
  ['Report,\na,b,\n1,2,\n3,4,\n', '{"a":"1","b":"2"}'],
  ['# of items;price\n1;1,5\n2;2,5\n', '{"# of items":"1","price":"1,5"}'],
] as const)('%j keeps its header and both rows', async ([text, first]) => {
  for (const bytes of [1, Infinity]) {
    expect((await read('t.csv', text, bytes)).events).toEqual([first, expect.any(String)])
  }
})

test.for(['name;price, net;\na;1,5;\nb;2,5;\n', 'id\tname, full\t\n1\ta, b\t\n'])(
  '%j is a tie, although a delimiter ends its lines',
  async (text) => {
    const { events, said } = await read('t.csv', text, Infinity)
    expect(events).toEqual([])
    expect(String(said)).toContain('cannot be detected')
  },
)

/** Reads a file. `said` has its notes and its error. */
async function read(
  name: string,
  text: string,
  bytes: number,
  delimiter?: string,
): Promise<{ events: string[]; said: string; hasStopped: boolean }> {
  const all = Buffer.from(text)
  const chunks: Buffer[] = []
  for (let at = 0; at < all.length; at += bytes) chunks.push(all.subarray(at, at + bytes))
  const input = Object.assign(Readable.from(chunks), { name, sizeBytes: all.length, bytesRead: 0 })
  const events: string[] = []
  let said = ''
  try {
    const options = delimiter === undefined ? {} : { delimiter }
    for await (const records of recordsOf(
      input,
      options,
      async (note) => void (said += `${note}\n`),
    )) {
      events.push(...records.map(({ payload }) => String(payload)))
    }
    return { events, said, hasStopped: false }
  } catch (error) {
    return { events, said: said + (error as Error).message, hasStopped: true }
  }
}

test.each<[string, object]>([
  [',item,price\n0,Faust,3\n', { index: '0', item: 'Faust', price: '3' }],
  ['\titem\tprice\n0\tFaust\t3\n', { index: '0', item: 'Faust', price: '3' }],
  ['"","item"\n"1","Faust"\n', { index: '1', item: 'Faust' }],
  [',index\n0,7\n', { _index: '0', index: '7' }],
  [',,item,price\na,0,Faust,3\n', { level_0: 'a', level_1: '0', item: 'Faust', price: '3' }],
])('the labels of rows that pandas and R write get a name and a note: %j', async (text, row) => {
  const { events, said } = await read('t.csv', `${text}${text.split('\n')[1]}\n`, 7)
  expect(events).toEqual([row, row].map((one) => JSON.stringify(one)))
  expect(said.match(/Column 1 of t.csv has no name/g)).toHaveLength(1)
})

test('an empty first column stays out of the events', async () => {
  expect(await read('t.csv', ',item\n,Faust\n,Egmont\n', 7)).toMatchObject({
    events: ['{"item":"Faust"}', '{"item":"Egmont"}'],
    said: '',
  })
})

test.each([',Report,\na,b,c\nd,e,f\n', ',,Report\na,b,c\nd,e,f\n', 'a,,c\n1,2,3\n'])(
  'a value in another column without a name stops the table: %j',
  async (text) => {
    const { events, said } = await read('t.csv', text, Infinity)
    expect(events).toEqual([])
    expect(said).toContain('which has no name')
  },
)

test.each([
  '2024-03-01T11:00:00Z,7,total',
  '01.03.2024 11:00,,Order total',
  '1709290800000,7,sum',
  ',2024-03-01 11:00:00,7',
  '2024-03-01,node-1,wrong total',
  'anna,7,total of 3 sectors remapped',
])('the row %s is no total', async (row) => {
  const { events, said } = await read('t.csv', `a,b,c\nx,y,z\nx,y,z\n${row}\n`, Infinity)
  expect({ count: events.length, said }).toEqual({ count: 3, said: '' })
})

test.each([',Total,12', 'Total of all our shops,,12'])('the row %s is a total', async (row) => {
  const { said } = await read('t.csv', `a,b,c\nx,y,1\nx,y,2\n${row}\n`, Infinity)
  expect(said).toContain('Line 4 of t.csv looks like a row of totals')
})

test('the empty cells of a title tell the delimiter, although each other line has a comma', async () => {
  const { events } = await read('t.csv', 'Report;;\nname;price, net;city\nAnna;1,5;Ulm\n', Infinity)
  expect(events).toEqual(['{"name":"Anna","price, net":"1,5","city":"Ulm"}'])
})
