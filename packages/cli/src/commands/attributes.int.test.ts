import { readFile, readdir, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { beforeEach, describe, expect, test } from 'vitest'
import {
  type RunOptions,
  jsonLines,
  runGoethe,
  withoutIds,
} from '../../tests-support/run-goethe.js'
import { temporaryFolder } from '../../tests-support/temporary-folder.js'
import { filesWith } from '../../../store/tests-support/files-with.js'

const placed = ['--type', 'OrderPlaced', '--tag', 'order:17', '--tag', 'customer:4']

let folder: string
let data: string

beforeEach(async () => {
  const { folder: made, remove } = await temporaryFolder()
  folder = made
  data = join(folder, 'log')
  return remove
})

describe('redact', () => {
  const redaction = ['redact', '*', '--tag', 'order:17', '--reason', 'asked for']

  test('says what it does, asks, and leaves a mark', async () => {
    await goethe(['append', 'orders', 'Faust', ...placed])
    await goethe(['append', 'orders', 'Egmont'])
    const refused = await goethe([...redaction, '--yes'])
    expect(refused).toMatchObject({ code: 2, stderr: expect.stringContaining('--keep-no-tags') })
    const ofAllTags = [...redaction, '--keep-no-tags']
    expect(await json(...ofAllTags, '--dry-run')).toEqual([{ wouldRedact: 1 }])
    const unasked = await goethe(ofAllTags)
    expect(unasked).toMatchObject({ code: 2, stderr: expect.stringContaining('pass --yes') })
    expect(await payloads('orders')).toEqual(['Faust', 'Egmont'])
    expect(await json(...ofAllTags, '--yes')).toEqual([{ count: 1 }])
    const [first] = await json('read', 'orders')
    expect(first).toMatchObject({ type: 'OrderPlaced', payload: '' })
    expect(first).toMatchObject({ metadata: { redacted: { reason: 'asked for' } } })
  })

  test('keeps the named tags, and leaves no bytes in the files', async () => {
    await goethe(['append', 'orders', 'Faust', ...placed])
    expect(filesWith(data, 'Faust')).not.toEqual([])
    await json(...redaction, '--yes', '--keep-tag', 'order')
    expect(filesWith(data, 'Faust')).toEqual([])
    expect(await json('read', 'orders')).toMatchObject([{ tags: ['order:17'] }])
  })

  test('takes a period in a time zone, and no id', async () => {
    const rows = ['22', '23'].map((hour) => `{"at":"2019-05-01T${hour}:30Z"}`)
    await goethe(['append', 'readings', '--lines', '-', '--time-field', 'at'], {
      input: rows.join('\n'),
    })
    const period = ['redact', 'readings', '--reason', 'faulty', '--yes', '--since']
    expect(await goethe([...period, '1556668800'])).toMatchObject({ code: 2 })
    expect(await json(...period, '2019-05-02', '--time-zone', '+01:00')).toEqual([{ count: 1 }])
    expect(await payloads('readings')).toEqual([rows[0], ''])
  })

  test('needs to know which events', async () => {
    await goethe(['append', 'orders', 'Faust', ...placed])
    const { code, stderr } = await goethe(['redact', 'orders', '--reason', 'x', '--yes'])
    expect([code, stderr]).toEqual([2, expect.stringContaining('--type or --tag')])
  })
})

describe('consume', () => {
  test('takes the events of several topics that have a type and a tag', async () => {
    await goethe(['append', 'orders-1', 'Faust', ...placed])
    await goethe(['append', 'orders-2', 'Egmont', ...placed])
    await goethe(['append', 'orders-2', 'Götz', '--tag', 'customer:4'])
    await goethe(['append', 'others', 'Stella', ...placed])
    const select = ['--type', 'OrderPlaced', '--tag', 'customer:4', '--order-by', 'customer']
    const consume = ['consume', 'orders-*', '-c', 'billing', ...select, '--drain']
    expect(await json(...consume)).toMatchObject([
      { topic: 'orders-1', payload: 'Faust' },
      { topic: 'orders-2', payload: 'Egmont' },
    ])
    expect(await json(...consume)).toEqual([])
  })
})

describe('append', () => {
  test('gives all payloads the type, the tags and the metadata', async () => {
    const metadata = ['--meta', 'user=anna=x', '--metadata', '{"attempt":2}']
    await goethe(['append', 'orders', 'Faust', 'Egmont', ...placed, ...metadata])
    const attributes = {
      type: 'OrderPlaced',
      tags: ['order:17', 'customer:4'],
      metadata: { attempt: 2, user: 'anna=x' },
    }
    expect(await json('read', 'orders')).toMatchObject([
      { ...attributes, payload: 'Faust' },
      { ...attributes, payload: 'Egmont' },
    ])
  })

  test('gives them to lines and files, too', async () => {
    await writeFile(join(folder, 'a'), 'x\n')
    await goethe(['append', 'a', '--file', join(folder, 'a'), '--type', 'Uploaded'])
    await goethe(['append', 'a', '--tag', 't'], { input: 'y\nz\n' })
    expect(await attributesIn('a')).toEqual([
      { type: 'Uploaded' },
      { tags: ['t'] },
      { tags: ['t'] },
    ])
  })

  test('a payload can look like a tag', async () => {
    await goethe(['append', 'c', 'state:1', '--tag', 't', 'https://example.com'])
    expect(await payloads('c')).toEqual(['state:1', 'https://example.com'])
  })

  test.each([
    ['A type must have at least one character', ['--type', '']],
    ['A tag can have at most 255 bytes', ['--tag', 'x'.repeat(256)]],
    ['It must be name=value', ['--meta', 'anna']],
    ['For a JSON object, use --metadata', ['--meta', '{"user":"anna"}']],
    ['use --meta user=anna', ['--metadata', 'user=anna']],
    ['It must be a JSON object', ['--metadata', '[1]']],
    ['would lose digits', ['--metadata', '{"id":1234567890123456789}']],
    ["has the name 'a' twice", ['--meta', 'a=1', '--metadata', '{"a":2}']],
    ['It must be one tag', ['--tag', 'order:17,customer:4']],
    ['It must be one type', ['--unless-type', 'OrderPaid,OrderSent']],
    ['can only occur once', ['--type', 'A', '--type', 'B']],
    ["'customer:4' follows a tag, but would be a payload", ['--tag', 'order:17', 'customer:4']],
    ['at most 64 tags', Array.from({ length: 65 }, (_, index) => `--tag=${index}`)],
    ['work only with lines', ['--type-field', 'type']],
    ['work only with lines', ['--format', 'events']],
    ['It must be the id of an event', ['--unless-after', '5']],
    ['write it as "a%3Ab"', ['--unless-in', 'a:b']],
  ])('refuses wrong options before it creates a log: %s', async (message, args) => {
    const { code, stderr } = await goethe(['append', 'a', 'Faust', ...args])
    expect(code).toBe(2)
    expect(stderr).toContain(message)
    expect(await readdir(folder)).toEqual([])
  })
})

describe('append with --unless-…', () => {
  test('appends nothing if such an event exists, with the exit code of --expect', async () => {
    const once = ['--unless-type', 'OrderPlaced', '--unless-tag', 'order:17']
    expect(await goethe(['append', 'orders', '1', ...placed, ...once])).toMatchObject({ code: 0 })
    const { code, stderr } = await goethe(['append', 'orders', '2', ...placed, ...once])
    expect(code).toBe(4)
    expect(stderr).toContain('(GOETHE_CONFLICT)')
    expect(await goethe(['append', 'other', '3', ...once])).toMatchObject({ code: 0 })
    expect(await goethe(['append', 'other', '4', ...once, '--unless-in', 'ord*'])).toMatchObject({
      code: 4,
    })
    const [{ id } = {}] = await json('read', 'orders')
    const after = ['--unless-after', id as string]
    expect(await goethe(['append', 'orders', '5', ...once, ...after])).toMatchObject({ code: 0 })
    expect(await payloads('*')).toEqual(['1', '3', '5'])
  })

  test('lines do not conflict with the lines before them', async () => {
    const args = ['append', 'a', '--type', 'T', '--unless-type', 'T']
    // More events than in one batch.
    const input = 'x\n'.repeat(5000)
    expect(await goethe(args, { input })).toMatchObject({ code: 0 })
    expect(await goethe(args, { input })).toMatchObject({ code: 4 })
    expect(await json('describe', 'a')).toMatchObject([{ count: 5000 }])
  })

  test('the command to continue with names the last stored event', async () => {
    const file = join(folder, 'events')
    await writeFile(file, '{"a":1}\nno JSON\n')
    const args = ['--tag-field', 'a', '--tag', 'x', '--tag', 'y z', '--unless-type', 'T']
    const { stderr } = await goethe(['append', 'a', '--lines', file, ...args])
    const [{ id } = {}] = await json('read', 'a')
    expect(stderr).toMatch(new RegExp(` --unless-after ${String(id)}[ \n]`))
    expect(stderr).toContain(`--tag x --tag 'y z'`)
  })

  test('needs one topic and new times', async () => {
    const args = ['append', 'a', '--topic-field', 't', '--unless-type', 'T']
    const { code, stderr } = await goethe(args, { input: '{}' })
    expect(code).toBe(2)
    expect(stderr).toContain('--unless-… cannot be combined with --topic-field')
  })
})

describe('read', () => {
  beforeEach(async () => {
    await goethe(['append', 'a', '1', ...placed, '--meta', 'user=anna'])
    await goethe(['append', 'a', '2', '--type', 'OrderPaid', '--tag', 'order:17'])
    await goethe(['append', 'b', '3', '--type', 'OrderPaid', '--tag', 'order:18'])
    await goethe(['append', 'a', '4'])
  })

  test('prints events that have one of the types and all of the tags', async () => {
    expect(await payloads('*', '--type', 'OrderPaid')).toEqual(['2', '3'])
    expect(await payloads('*', '--type', 'OrderPaid', '--type', 'OrderPlaced')).toHaveLength(3)
    expect(await payloads('*', '--tag', 'order:17')).toEqual(['1', '2'])
    expect(await payloads('*', '--tag', 'order:17', '--tag', 'customer:4')).toEqual(['1'])
    expect(await payloads('*', '--type', 'OrderPaid', '--tail', '2')).toEqual(['2', '3'])
    expect(await payloads('*', '--type', 'Unknown')).toEqual([])
  })

  test('tells people if no event matches, but not scripts', async () => {
    const args = ['read', 'a', '--type', 'orderpaid']
    expect(await goethe(args)).toMatchObject({ code: 0, stdout: '', stderr: '' })
    expect((await goethe(args, { terminal: true })).stderr).toContain('No event matches')
  })

  test('follows only them', async () => {
    const args = ['read', '*', '--follow', '--tag', 'order:17', '--payload', 'text']
    const { stdout } = await goethe(args, { interruptAt: '"payload":"2"' })
    expect(jsonLines(stdout)).toMatchObject([{ payload: '1' }, { payload: '2' }])
  })

  test('shows people what an event has, and plain events as without attributes', async () => {
    const { stdout } = await goethe(['read', 'a', '--text'])
    expect(stdout.replaceAll(/^\S+ /gm, '')).toBe(
      '#1 OrderPlaced [order:17, customer:4] 1 metadata {"user":"anna"}\n' +
        '#2 OrderPaid [order:17] 2\n' +
        '#3 4\n',
    )
  })

  test.skipIf(process.platform === 'win32')(
    'commands of consumers get the attributes in their environment',
    async () => {
      const out = join(folder, 'out')
      const command = `echo "$GOETHE_EVENT_TYPE|$GOETHE_EVENT_TAGS|$GOETHE_EVENT_METADATA" >> ${out}`
      const environment = { GOETHE_EVENT_TYPE: 'of another event' }
      await goethe(['consume', 'a', '-c', 'x', '--drain', '--exec', command], { environment })
      expect(await readFile(out, 'utf8')).toBe(
        'OrderPlaced|order:17\ncustomer:4|{"user":"anna"}\nOrderPaid|order:17|\n||\n',
      )
    },
  )
})

describe('--format events', () => {
  beforeEach(async () => {
    await goethe(['append', 'a', '{"x":1.0}', ...placed, '--meta', 'user=anna'])
    await goethe(['append', 'b', 'plain'])
  })

  test.each(['auto', 'json', 'hex', 'base64'])(
    'appends what read --json prints with payloads as %s',
    async (form) => {
      const { stdout: input } = await goethe(['read', '*', '--json', '--payload', form])
      await goethe(['append', 'copy', '--format', 'events'], { input })
      expect(await payloads('copy')).toEqual(['{"x":1.0}', 'plain'])
      expect(await attributesIn('copy')).toEqual([...(await attributesIn('a')), {}])
      await goethe(['append', '--format', 'events', '--tag', 'again'], { input })
      expect(await attributesIn('b')).toEqual([{}, { tags: ['again'] }])
    },
  )

  test('without it, whole lines are payloads, which a note says', async () => {
    const { stdout: input } = await goethe(['read', 'a'])
    const { stderr } = await goethe(['append', 'copy'], { input })
    expect(stderr).toContain('use --format events')
    expect(await payloads('copy')).toEqual([input.trimEnd()])
  })

  test('takes events that people write', async () => {
    const input = `[
      { "type": "A", "tags": ["t"], "data": { "n": 12345678901234567890 } },
      { "type": "B", "tags": null, "metadata": null }
    ]`
    const { stderr } = await goethe(['append', 'lines'], { input })
    expect(stderr).toContain('use --format events')
    await goethe(['append', 'c', '--format', 'events'], { input })
    expect(await json('read', 'c')).toMatchObject([
      { type: 'A', tags: ['t'], payload: '{"n":12345678901234567890}' },
      { type: 'B', payload: '' },
    ])
  })

  test('an import to another topic keeps the times', async () => {
    const { stdout: input } = await goethe(['export', 'a'])
    data = join(folder, 'other')
    await goethe(['import', '--format', 'events', '--topic', 'copy'], { input })
    expect(await json('read', 'copy')).toEqual(
      jsonLines(input).map((event) => ({ ...event, topic: 'copy', id: expect.any(String) })),
    )
  })

  test.each([
    ['{"type":"A","item":"Faust"}', "has the field 'item', which events do not have"],
    ['{"topic":"a"}', 'has no payload'],
    ['{"data":1,"payload":"1"}', 'has both data and payload'],
    ['{"type":5,"data":1}', "field 'type': it is 5, but should be text"],
    ['{"tags":"order:17","data":1}', 'but should be a list of strings'],
    ['{"tags":[""],"data":1}', 'A tag must have at least one character'],
    ['{"metadata":"anna","data":1}', 'should be an object'],
    ['{"metadata":{"id":1234567890123456789}}', 'would lose digits'],
    ['plain', 'is not JSON'],
  ])('refuses %s with its line, and appends the events before it', async (line, message) => {
    const input = `{"data":"good"}\n${line}\n`
    const { code, stderr } = await goethe(['append', 'c', '--format', 'events'], { input })
    expect(code).toBe(1)
    expect(stderr).toContain('goethe: Line 2 of standard input ')
    expect(stderr).toContain(message)
    expect(await payloads('c')).toEqual(['"good"'])
  })
})

describe('fields of lines and columns of tables', () => {
  test('become type, tags and metadata', async () => {
    const input = 'kind,customer,order_id,user\nPlaced,4,17,anna\nPaid, 4,,\n'
    await goethe(
      [
        ...['append', 'a', '--format', 'csv', '--type-field', 'kind', '--tag-field', 'customer'],
        ...['--tag-field', 'order=order_id', '--meta-field', 'user', '--tag', 'imported'],
      ],
      { input },
    )
    expect(await attributesIn('a')).toEqual([
      { type: 'Placed', tags: ['customer:4', 'order:17', 'imported'], metadata: { user: 'anna' } },
      { type: 'Paid', tags: ['customer:4', 'imported'] },
    ])
  })

  test('lists are whole tags, objects are whole metadata, and numbers keep their digits', async () => {
    const input =
      '{"a":{"tags":["x:1","y:2"],"id":1234567890123456789},"meta":{"user":"anna"},"n":1.5}\n{}'
    await goethe(
      [
        ...['append', 'a', '--tag-field', 'a.tags', '--tag-field', 'a.id', '--tag-field', '=n'],
        ...['--meta-field', 'meta', '--meta-field', 'a.id', '--meta-field', 'number=n'],
      ],
      { input },
    )
    expect(await attributesIn('a')).toEqual([
      {
        tags: ['x:1', 'y:2', 'id:1234567890123456789', '1.5'],
        metadata: { user: 'anna', id: '1234567890123456789', number: 1.5 },
      },
      {},
    ])
  })

  test('work for imports', async () => {
    const input = '{"source":"s","type":"T","time":"2026-01-01"}'
    const args = ['import', '--topic-field', 'source', '--time-field', 'time']
    await goethe([...args, '--type-field', 'type'], { input })
    expect(await json('read', 's')).toMatchObject([{ type: 'T', time: '2026-01-01T00:00:00.000Z' }])
  })

  test('a missing type is refused unless --type is given', async () => {
    const args = ['append', 'a', '--type-field', 'kind']
    const { code, stderr } = await goethe(args, { input: '{"kind":null}' })
    expect(code).toBe(1)
    expect(stderr).toContain("Line 1 of standard input has no type: its field 'kind' is null")
    await goethe([...args, '--type', 'Other'], { input: '{}\n{"kind":"A"}' })
    expect(await attributesIn('a')).toEqual([{ type: 'Other' }, { type: 'A' }])
  })

  test('a misspelt column is refused, and a misspelt field is reported', async () => {
    const args = ['append', 'a', '--tag-field', 'custommer']
    const table = await goethe([...args, '--format', 'csv'], { input: 'customer,item\n4,x\n' })
    expect(table.code).toBe(1)
    expect(table.stderr).toContain(
      "has no column 'custommer'\n        The columns are customer, item",
    )
    const lines = await goethe(args, { input: '{"customer":4}' })
    expect(lines).toMatchObject({ code: 0 })
    expect(lines.stderr).toContain("No event has the field 'custommer'")
  })
})

describe('copies of a log', () => {
  beforeEach(() => goethe(['append', 'a', 'plain']))

  test('an export that is imported has the same events', async () => {
    await goethe(['append', 'a', 'x', ...placed, '--metadata', '{"user":"größe"}'])
    const { stdout: input } = await goethe(['export'])
    data = join(folder, 'copy')
    await goethe(['import'], { input })
    expect(withoutIds((await goethe(['export'])).stdout)).toBe(withoutIds(input))
    expect(await json('import', '--resume')).toEqual([{ count: 0, skipped: 0 }])
    const other = input.replace('order:17', 'order:18')
    const { stderr } = await goethe(['import', '--resume'], { input: other })
    expect(stderr).toContain('this is not the input of the interrupted import')
  })

  test('backups have them, also if the first one is from before', async () => {
    const backups = join(folder, 'backups/')
    await goethe(['backup', backups])
    await goethe(['append', 'a', 'x', ...placed])
    await goethe(['backup', backups, '--since-last'])
    await goethe(['append', 'a', 'y', ...placed, '--meta', 'user=anna'])
    expect(await json('backup', backups, '--since-last')).toMatchObject([{ events: 1 }])
    const before = (await goethe(['export'])).stdout
    data = join(folder, 'copy')
    expect(await json('restore', backups)).toHaveLength(3)
    expect((await goethe(['export'])).stdout).toBe(before)
    expect(await json('verify')).toMatchObject([{ problems: 0 }])
    expect(await json('histogram', 'a', '-i', 'year')).toMatchObject([{ count: 3 }])
  })
})

function goethe(args: readonly string[], options: RunOptions = {}) {
  const environment = { ...process.env, ...options.environment, GOETHE_DATA: data }
  return runGoethe(args, { ...options, environment })
}

async function json(...args: string[]): Promise<Record<string, unknown>[]> {
  return jsonLines((await goethe(args)).stdout)
}

async function payloads(...args: string[]): Promise<unknown[]> {
  return (await json('read', ...args)).map(({ payload }) => payload)
}

/** Returns the type, tags and metadata that each event of a topic has. */
async function attributesIn(topic: string): Promise<unknown[]> {
  return (await json('read', topic)).map(({ type, tags, metadata }) => {
    return JSON.parse(JSON.stringify({ type, tags, metadata })) as unknown
  })
}
