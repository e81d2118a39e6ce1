import { readFile, readdir, truncate, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { gzipSync } from 'node:zlib'
import { openStore } from '@goethe/server'
import { beforeEach, describe, expect, test } from 'vitest'
import { logDatabase } from '@goethe/store'
import { type RunOptions, jsonLines, runGoethe } from '../../tests-support/run-goethe.js'
import { temporaryFolder } from '../../tests-support/temporary-folder.js'
import { manualClock } from '@goethe/core/testing'

let folder: string
let data: string

beforeEach(async () => {
  const { folder: made, remove } = await temporaryFolder()
  folder = made
  data = join(folder, 'log')
  return remove
})

test('no log is created among other files, and no message suggests it', async () => {
  const options = { environment: { GOETHE_DATA: folder } }
  await writeFile(join(folder, 'thesis.txt'), '')
  const append = await runGoethe(['append', 'orders', 'Faust'], options)
  expect(append.code).toBe(1)
  expect(append.stderr).toContain(
    `goethe: The directory ${folder} contains other files, such as thesis`,
  )
  const read = await runGoethe(['read', 'orders'], options)
  expect(read.code).toBe(3)
  expect(read.stderr).toBe(
    `goethe: There is no log in ${folder}; check the path (GOETHE_INVALID_STORE)\n`,
  )
  expect(await readdir(folder)).toEqual(['thesis.txt'])
})

describe('append', () => {
  test('several arguments are appended together', async () => {
    expect(await json('append', 'orders', 'Faust', 'Egmont')).toMatchObject([
      { topic: 'orders', count: 2, firstSequence: 1, lastSequence: 2, durability: 'fsync' },
    ])
  })

  test('a whole file is one event', async () => {
    await writeFile(join(folder, 'a'), 'x\ny\n')
    await goethe(['append', 'files', '--file', join(folder, 'a')])
    await goethe(['append', 'files', '--whole'], { input: 'p\nq' })
    expect(await payloads('files', '--separator', 'nul')).toBe('x\ny\n\0p\nq\0')
  })

  test('lines that are gzipped are unpacked', async () => {
    await goethe(['append', 'orders'], { input: gzipSync('Faust\nEgmont\n') })
    expect(await payloads('orders')).toBe('Faust\nEgmont\n')
  })

  test('damaged gzip gives a clear message', async () => {
    const input = gzipSync('Faust\n'.repeat(1000)).subarray(0, 30)
    const { code, stderr } = await goethe(['append', 'orders'], { input })
    expect(code).toBe(1)
    expect(stderr).toContain('standard input is damaged or incomplete')
  })

  test('fields of lines set the topic and the time', async () => {
    const lines = [
      '{"to":"a","at":{"s":1767225600}}',
      '{"to":"b","at":{"s":"2026-01-02"}}',
      '{"at":{"s":1767398400000}}',
    ]
    const args = ['append', 'rest', '--topic-field', 'to', '--time-field', 'at.s']
    await goethe(args, { input: lines.join('\n') })
    expect(await json('read', '*')).toMatchObject([
      { topic: 'a', time: '2026-01-01T00:00:00.000Z', payload: lines[0] },
      { topic: 'b', time: '2026-01-02T00:00:00.000Z' },
      { topic: 'rest', time: '2026-01-03T00:00:00.000Z' },
    ])
  })

  test('an error about a missing field names the line', async () => {
    const input = '{"to":"a"}\n{"too":"b"}\n'
    const { code, stderr } = await goethe(['append', '--topic-field', 'to'], { input })
    expect(code).toBe(1)
    expect(stderr).toContain(
      "goethe: Line 2 of standard input has no topic: its field 'to' is missing\n",
    )
  })

  test('numbers with more digits than JavaScript keeps name different topics', async () => {
    const input = ['{"user":1234567890123456789}', '{"user":1234567890123456790}'].join('\n')
    await goethe(['append', '--topic-field', 'user'], { input })
    expect((await goethe(['topics', '--names'])).stdout).toBe(
      '1234567890123456789\n1234567890123456790\n',
    )
  })

  test('nanoseconds in a field give the time, and stay in the payload', async () => {
    const input = '{"at":{"ns":[1767225600123456789]}}'
    await goethe(['append', 'a', '--time-field', 'at.ns.0'], { input })
    expect(await json('read', 'a')).toMatchObject([
      { time: '2026-01-01T00:00:00.123Z', payload: input },
    ])
  })

  test('the source of a CloudEvent becomes a valid topic name', async () => {
    const input = '{"source":"https://example.com/a"}'
    await goethe(['append', '--topic-field', 'source'], { input })
    expect((await goethe(['topics', '--names'])).stdout).toBe('https%3A//example.com/a\n')
    const { stderr } = await goethe(['read', 'https://example.com/a'])
    expect(stderr).toContain('write it as "https%3A//example.com/a"')
  })

  test('a file beyond the largest event is refused by its size', async () => {
    const file = join(folder, 'large')
    await writeFile(file, '')
    await truncate(file, 5_000_000_000)
    const { code, stderr } = await goethe(['append', 'files', '--file', file])
    expect(code).toBe(1)
    expect(stderr).toContain('large has 5.0 GB or more, but an event can have at most 16.8 MB')
  })

  test('a topic that was taken for a value of --file is reported', async () => {
    const { stderr } = await goethe(['append', '--file', 'a.jpg', 'photos'])
    expect(stderr).toContain('If photos is the topic, name it before --file')
  })

  describe('that fails midway', () => {
    const rows = Array.from({ length: 10_000 }, (_, index) => `{"to":"a b","n":${index}}`)

    test('has stored the first events, and prints how to continue', async () => {
      const file = join(folder, "it's.ndjson")
      await writeFile(file, [...rows, 'no JSON'].join('\n'))
      const args = ['--topic-field', 'to', '--lines', file]
      const first = await goethe(['append', ...args])
      expect(first.code).toBe(1)
      const command = `goethe append --lines '${file.replace("'", "'\\''")}' --topic-field to --skip 10000`
      expect(first.stderr).toContain(`\n  ${command}\n`)
      await writeFile(file, [...rows, '{"to":"a b","n":10000}'].join('\n'))
      const second = await goethe(['append', ...args, '--skip', '10000'])
      expect(JSON.parse(second.stdout)).toMatchObject({ count: 1, firstSequence: 10_001 })
    })

    test('prints --expect with the last stored event', async () => {
      const file = join(folder, 'events')
      await writeFile(file, Buffer.from(`${rows.join('\n')}\nG\xf6tz`, 'latin1'))
      const { stderr } = await goethe(['append', 'a', '--expect', 'empty', '--lines', file])
      expect(stderr).toMatch(/ --expect (\d+) --skip \1\n/)
    })

    test('prints no --skip if its advice removes stored lines', async () => {
      const file = join(folder, 'answer')
      await writeFile(file, `${rows.join('\n')}\n\`\`\`json\n[\n{"a":1}\n]\n`)
      const { stderr } = await goethe(['append', 'a', '--lines', file])
      expect(stderr).toContain('Those lines became events')
      expect(stderr).not.toContain('--skip')
    })

    test('prints no token', async () => {
      const args = ['append', '--topic-field', 'to', '--token', 'secret']
      const { stderr } = await goethe(args, { input: '{"to":"a"}\nno JSON' })
      expect(stderr).toContain('--skip 1')
      expect(stderr).not.toContain('secret')
    })
  })

  test('an expectation that is not met has its own exit code, and nothing is appended', async () => {
    await goethe(['append', 'account', 'opened', '--expect', 'empty'])
    const { code, stderr } = await goethe(['append', 'account', 'again', '--expect', 'empty'])
    expect(code).toBe(4)
    expect(stderr).toContain('(GOETHE_CONFLICT)')
    await goethe(['append', 'account', '--expect', '1'], { input: 'b\nc\n' })
    expect(await payloads('account')).toBe('opened\nb\nc\n')
  })

  test('empty standard input appends nothing', async () => {
    expect(await goethe(['append', 'orders', '--text'])).toMatchObject({
      code: 0,
      stdout: 'nothing to append\n',
    })
  })

  test.each([
    [['append'], 'The topic of the events is missing'],
    [['append', 'a', 'b', '--time-field', 't'], 'work only with lines'],
    [['append', 'a', 'b', '--lines', 'c'], 'use one of them'],
    [['append', 'a', '--expect', 'soon'], "It must be 'empty'"],
    [['append', 'a', '--topic-field', 't', '--expect', '1'], '--expect cannot be combined'],
    [['append', 'a', '--expect', '99999999999999999999'], "It must be an event's id"],
  ])('%j is wrong usage', async (args, message) => {
    const { code, stderr } = await goethe(args)
    expect(code).toBe(2)
    expect(stderr).toContain(message)
  })
})

describe('read', () => {
  beforeEach(fill)

  test('starts and ends at positions, stops at a limit, and goes in reverse', async () => {
    expect(await payloads('a', '--from', '2026-01-02')).toBe('a2\na3\n')
    expect(await payloads('a', '--from', 'seq:2', '--limit', '1')).toBe('a2\n')
    expect(await payloads('a', '--reverse', '--limit', '2')).toBe('a3\na2\n')
    expect(await payloads('*', '--to', '2026-01-02')).toBe('a1\nb1\n')
  })

  test('--tail prints the last events in their order', async () => {
    expect(await payloads('a', '--tail', '2')).toBe('a2\na3\n')
    expect(await payloads('*', '--tail', '3')).toBe('b1\na2\na3\n')
  })

  test('a prefix selects several topics', async () => {
    await goethe(['append', 'ab', 'ab1'])
    expect(await payloads('a*', '--tail', '2')).toBe('a3\nab1\n')
  })

  test('JSON keeps ids whole and bytes as Base64', async () => {
    const log = await openStore(data, { clock: manualClock(1_767_484_800_123_456_789n) })
    await log.append('c', [Buffer.from('ü'), Buffer.from([0xff])])
    await log.close()
    const time = '2026-01-04T00:00:00.123Z'
    expect(await json('read', 'c')).toEqual([
      { topic: 'c', id: '1767484800123456789', sequence: 1, time, payload: 'ü' },
      { topic: 'c', id: '1767484800123456790', sequence: 2, time, payloadBase64: '/w==' },
    ])
  })

  test('a terminal gets text for people, and a pipe gets JSON', async () => {
    const coloured = { terminal: true, environment: { NO_COLOR: '', TERM: 'xterm' } }
    const people = await goethe(['read', 'a', '-n', '1'], coloured)
    expect(plain(people.stdout)).toBe('2026-01-01T00:00:00.000Z #1 a1\n')
    expect(people.stdout).toContain('\u001b[')
    const colourless = { terminal: true, environment: { NO_COLOR: '1' } }
    const { stdout } = await goethe(['read', 'a', '-n', '1'], colourless)
    expect(stdout).toBe('2026-01-01T00:00:00.000Z #1 a1\n')
    expect(JSON.parse((await goethe(['read', 'a', '-n', '1'])).stdout)).toMatchObject({
      sequence: 1,
    })
  })

  test('raw bytes never reach a terminal', async () => {
    const log = await openStore(data)
    await log.append('c', Buffer.from([0x1b, 0x5b, 0x33, 0x31, 0x6d]))
    await log.close()
    const { stdout } = await goethe(['read', 'c', '-p', 'raw'], { terminal: true })
    expect(stdout).toBe('\\u001b[31m\n')
  })

  test.each(['read', 'export', 'cursors'])('%s reports a misspelt topic', async (command) => {
    const { code, stderr } = await goethe([command, 'aa'])
    expect(code).toBe(3)
    expect(stderr).toContain('`goethe topics` lists the existing topics')
  })

  test('a date without events is not reported as a misspelt topic', async () => {
    expect(await goethe(['read', 'a', '--from', '2027'])).toMatchObject({ code: 2 })
    expect(await goethe(['read', 'a', '--from', '2027-01-01'])).toMatchObject({ code: 0 })
  })

  test('following ends with Ctrl-C', async () => {
    const run = await goethe(['read', 'a', '--follow'], { interruptAt: '"sequence":3' })
    expect(run).toMatchObject({ code: 130, stderr: '' })
  })
})

describe('the contents of a log', () => {
  beforeEach(fill)

  test('topics are a table for people and objects for programs', async () => {
    expect((await goethe(['topics', '--text'])).stdout).toBe(
      `TOPIC  EVENTS  SIZE  EARLIEST              LATEST                LAST ARRIVAL
a           3   6 B  2026-01-01T00:00:00Z  2026-01-03T00:00:00Z  2026-01-03T00:00:00Z
b           1   2 B  2026-01-01T00:00:00Z  2026-01-01T00:00:00Z  2026-01-01T00:00:00Z
`,
    )
    expect(await json('topics')).toMatchObject([
      { topic: 'a', count: 3, last: { id: '1767398400000000000' } },
      { topic: 'b' },
    ])
    expect((await goethe(['topics', '--names', '--prefix', 'b'])).stdout).toBe('b\n')
  })

  test('a topic is described', async () => {
    expect(await json('describe', 'a')).toMatchObject([
      { topic: 'a', count: 3, last: { sequence: 3 }, retention: null },
    ])
    const { stdout } = await goethe(['describe', 'a', '--text'])
    expect(stdout).toMatch(/^events +3$/m)
    expect(stdout).toMatch(/^retention +keeps everything$/m)
    expect(await goethe(['describe', 'c'])).toMatchObject({ code: 3 })
  })

  test('a histogram is drawn', async () => {
    expect((await goethe(['histogram', '*', '--interval', '1d', '--text'])).stdout).toMatch(
      /^2026-01-01 2 █{60}\n2026-01-02 1 █{30}\n2026-01-03 1 █{30}\n$/,
    )
    expect(await json('histogram', 'a', '-i', '1d', '--from', '2026-01-03')).toEqual([
      { start: '2026-01-03T00:00:00.000Z', count: 1, bytes: 2 },
    ])
  })

  test('a histogram shows a period in the days of a zone', async () => {
    const period =
      '--since 2026-01-02T00:00Z --until 2026-01-03T00:00Z -i 1d --text --time-zone'.split(' ')
    const dayIn = async (zone: string): Promise<string> =>
      (await goethe(['histogram', '*', ...period, zone])).stdout
    expect(await dayIn('Europe/Berlin')).toMatch(/^2026-01-02 1 █+\n$/)
    expect(await dayIn('Pacific/Pago_Pago')).toMatch(/^2026-01-01 1 █+\n$/)
  })

  test('seek shows the nearest event', async () => {
    expect(await json('seek', 'a', '2026-01-02T10:00')).toMatchObject([{ sequence: 3 }])
    const closest = await json('seek', 'a', '2026-01-02T10:00', '--nearest', 'closest')
    expect(closest).toMatchObject([{ sequence: 2 }])
    expect(await goethe(['seek', 'a', '2027-01-01'])).toMatchObject({ code: 3 })
  })

  test('verify accepts a sound log, and fails with the problems of a damaged one', async () => {
    expect(await json('verify')).toMatchObject([{ type: 'result', problems: 0 }])
    await damage()
    const { code, stdout, stderr } = await goethe(['verify', '--text'])
    expect(code).toBe(1)
    expect(stdout).toMatch(/^events of a: The block cannot be read: .*\(key [0-9a-f]+\)$/m)
    expect(stderr).toMatch(/^goethe: \d+ problems? in \d+ entries$/m)
    const doctor = await goethe(['doctor', '--text'])
    expect(doctor.code).toBe(1)
    expect(doctor.stdout).toMatch(/^✗ events .*GOETHE_CORRUPT/m)
  })
})

describe('consumers', () => {
  beforeEach(fill)

  test('consumed events are acknowledged, and the next run gets the rest', async () => {
    const first = await json('consume', 'a', '-c', 'billing', '--limit', '2')
    expect(first).toMatchObject([
      { sequence: 1, payload: 'a1', attempt: 1 },
      { sequence: 2, payload: 'a2', attempt: 1 },
    ])
    const rest = await json('consume', 'a', '-c', 'billing', '--drain')
    expect(rest).toMatchObject([{ sequence: 3, payload: 'a3' }])
    expect(await json('consume', 'a', '-c', 'billing', '--drain')).toEqual([])
    expect(await json('cursors')).toMatchObject([
      { topic: 'a', consumer: 'billing', sequence: 3, lag: 0, hold: false },
    ])
    expect((await goethe(['cursors', 'a', '--text'])).stdout).toMatch(/^a +billing +#3 +0 /m)
  })

  test('waiting for events ends with Ctrl-C', async () => {
    const run = await goethe(['consume', 'a', '-c', 'x'], { interruptAt: '"sequence":3' })
    expect(run).toMatchObject({ code: 130, stderr: '' })
  })

  test.skipIf(process.platform === 'win32')(
    'a command gets the payload and the environment',
    async () => {
      const file = join(folder, 'out')
      const command = `cat >> ${file}; echo " $GOETHE_TOPIC $GOETHE_SEQUENCE $GOETHE_ATTEMPT" >> ${file}`
      await goethe(['consume', 'a', '-c', 'x', '--drain', '--exec', command])
      expect(await readFile(file, 'utf8')).toBe('a1 a 1 1\na2 a 2 1\na3 a 3 1\n')
    },
  )

  test.skipIf(process.platform === 'win32')(
    'a failed command is tried again, and then the event is set aside',
    async () => {
      const file = join(folder, 'out')
      const command = `echo $GOETHE_SEQUENCE.$GOETHE_ATTEMPT >> ${file}; test $GOETHE_SEQUENCE != 2`
      const { code, stderr } = await goethe([
        ...['consume', 'a', '-c', 'x', '--drain', '--retry-delay', '1ms', '--exec', command],
        ...['--max-attempts', '2', '--dead-letter', 'failed'],
      ])
      expect(code).toBe(0)
      expect(stderr).toBe(
        'goethe: Event #2, attempt 1: the command ended with exit code 1; it is redelivered after 1 ms\n' +
          'goethe: Event #2, attempt 2: the command ended with exit code 1; no attempts are left, ' +
          'so it moves to failed\n',
      )
      expect((await readFile(file, 'utf8')).split('\n').toSorted()).toEqual([
        '',
        '1.1',
        '2.1',
        '2.2',
        '3.1',
      ])
      expect(await payloads('failed')).toBe('a2\n')
    },
  )

  test.skipIf(process.platform === 'win32')(
    'without --retry-delay the first retry comes at once, and later ones wait',
    async () => {
      const { stderr } = await goethe([
        ...['consume', 'a', '-c', 'x', '--drain', '--exec', 'test $GOETHE_SEQUENCE != 2'],
        ...['--max-attempts', '3', '--dead-letter', 'failed'],
      ])
      expect(stderr).toContain(
        'Event #2, attempt 1: the command ended with exit code 1; it is redelivered at once',
      )
      expect(stderr).toContain(
        'Event #2, attempt 2: the command ended with exit code 1; it is redelivered after a delay',
      )
    },
  )

  test.skipIf(process.platform === 'win32')('several commands run at a time', async () => {
    // Each command waits until the other one has started.
    const command = `touch ${folder}/$GOETHE_SEQUENCE; until test -e ${folder}/1 -a -e ${folder}/2; do :; done`
    const args = ['consume', 'a', '-c', 'x', '--parallel', '2', '--limit', '2', '--exec', command]
    expect(await goethe(args)).toMatchObject({ code: 0 })
  })

  test('seek moves a consumer, and delete forgets it', async () => {
    await goethe(['consume', 'a', '-c', 'x', '--drain'])
    const moved = await json('seek', 'a', '2026-01-02', '--consumer', 'x', '--hold')
    expect(moved).toMatchObject([{ consumer: 'x', next: { sequence: 2 } }])
    expect(await json('cursors')).toMatchObject([{ sequence: 1, lag: 2, hold: true }])
    await goethe(['delete', 'a', '--consumer', 'x', '--yes'])
    expect(await json('cursors')).toEqual([])
    expect(await goethe(['delete', 'a', '-c', 'x', '--yes'])).toMatchObject({ code: 3 })
  })
})

describe('keeping and removing', () => {
  beforeEach(fill)

  test('trim says what it removes before it removes it', async () => {
    expect(await json('trim', 'a', '--before', '2026-01-03', '--dry-run')).toEqual([
      { topic: 'a', wouldRemove: 2 },
    ])
    const unasked = await goethe(['trim', 'a', '--before', 'seq:3'])
    expect(unasked.code).toBe(2)
    expect(unasked.stderr).toContain(
      'Remove 2 events of a for good? There is no terminal to ask for confirmation',
    )
    expect(await json('trim', 'a', '--before', 'seq:3', '--yes')).toMatchObject([{ count: 2 }])
    expect(await payloads('a')).toBe('a3\n')
  })

  test('on a terminal it asks', async () => {
    const no = await goethe(['trim', 'a', '-b', 'seq:3'], { terminal: true, input: 'n\n' })
    expect(no.code).toBe(1)
    const yes = await goethe(['trim', 'a', '-b', 'seq:3'], { terminal: true, input: 'y\n' })
    expect(yes).toMatchObject({ code: 0, stdout: '2 events of a removed\n' })
  })

  test('retention is shown, set and cleared', async () => {
    const retention = async (...args: string[]) =>
      (await goethe(['retention', 'a', ...args, '--text'])).stdout
    expect(await retention()).toBe('a keeps everything\n')
    expect(await retention('--age', '7d', '--size', '10GB')).toBe(
      'a keeps events of the last 7 days and within the newest 10.0 GB\n',
    )
    expect(await json('retention', 'a')).toEqual([
      { topic: 'a', retention: { ageMs: 604_800_000, bytes: 10_000_000_000 } },
    ])
    expect(await retention('--clear')).toBe('a keeps everything\n')
  })

  test('a topic is deleted', async () => {
    expect(await goethe(['delete', 'b', '--yes'])).toMatchObject({ code: 0 })
    expect((await goethe(['topics', '--names'])).stdout).toBe('a\n')
    expect(await goethe(['delete', 'b', '--yes'])).toMatchObject({ code: 3 })
  })
})

describe('bench', () => {
  test('it measures, and leaves nothing behind', async () => {
    await fill()
    const results = await json('bench', '--events', '500', '--batch', '50')
    expect(results.map(({ phase }) => phase)).toEqual([
      'lone appends',
      'appends under way together',
      'bulk appends',
      'read',
    ])
    expect((await goethe(['topics', '--names'])).stdout).toBe('a\nb\n')
  })
})

describe('doctor', () => {
  test('it finds no fault in a sound log', async () => {
    await fill()
    const { code, stdout } = await goethe(['doctor', '--text'])
    expect(code).toBe(0)
    expect(stdout).toMatch(/^✓ events +4 of its first and last events/m)
  })

  test('a missing directory is reported with advice', async () => {
    const { code, stdout } = await goethe(['doctor', '--text'])
    expect(code).toBe(1)
    expect(stdout).toContain(`The directory ${data} does not exist.`)
    expect(stdout).toContain('→ Check the path')
  })
})

describe('token', () => {
  test('standard output has only the token, and standard error has the setting for the server', async () => {
    const { stdout, stderr } = await goethe(['token', '--text', '--grant', 'read:orders'])
    expect(stdout).toMatch(/^goethe_[\w-]{43}\n$/)
    expect(stderr).toMatch(/sha256: [0-9a-f]{64}/)
    expect(stderr).toContain('- { topics: "orders", rights: [read] }')
    expect(stderr).not.toContain(stdout.trim())
  })

  test('an unknown right is refused', async () => {
    expect(await goethe(['token', '--grant', 'write:orders'])).toMatchObject({ code: 2 })
  })
})

async function fill(): Promise<void> {
  const clock = manualClock()
  const log = await openStore(data, { clock })
  for (const [topic, text, time] of [
    ['a', 'a1', '2026-01-01'],
    ['b', 'b1', '2026-01-01'],
    ['a', 'a2', '2026-01-02'],
    ['a', 'a3', '2026-01-03'],
  ] as const) {
    clock.set(new Date(time))
    await log.append(topic, Buffer.from(text))
  }
  await log.close()
}

/** Changes the payload `a1` in its stored block. */
async function damage(): Promise<void> {
  // The store would correct a bit that flips in a table.
  await using database = logDatabase(data)
  for (const [key, value] of await database.iterator().all()) {
    const at = Buffer.from(value).indexOf('*\u0002a1')
    if (at !== -1) await database.put(key, value.fill(0, at + 2, at + 3))
  }
}

function goethe(args: readonly string[], options: RunOptions = {}) {
  const environment = { ...process.env, ...options.environment, GOETHE_DATA: data }
  return runGoethe(args, { ...options, environment })
}

async function json(...args: string[]): Promise<Record<string, unknown>[]> {
  return jsonLines((await goethe(args)).stdout)
}

async function payloads(...args: string[]): Promise<string> {
  return (await goethe(['read', ...args, '--payload', 'raw'])).stdout
}

function plain(text: string): string {
  return text.replaceAll(/\u001b\[\d+m/g, '')
}
