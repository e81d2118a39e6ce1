import { join } from 'node:path'
import { manualClock } from '@goethe/core/testing'
import { openLog } from '@goethe/store'
import { beforeEach, describe, expect, test } from 'vitest'
import {
  type RunOptions,
  type RunResult,
  jsonLines,
  runGoethe,
} from '../../tests-support/run-goethe.js'
import { temporaryFolder } from '../../tests-support/temporary-folder.js'

const firstTwo =
  'This removes 2 events of a up to #2, from 2026-01-01T00:00:00Z to 2026-01-02T00:00:00Z; 1 remains.'

let data: string

beforeEach(async () => {
  const { folder, remove } = await temporaryFolder()
  data = join(folder, 'log')
  const clock = manualClock()
  await using log = await openLog(data, { clock })
  for (const at of ['2026-01-01', '2026-01-02', '2026-01-03']) {
    clock.set(new Date(at))
    await log.append('a', JSON.stringify({ at }))
  }
  return remove
})

test('a trim by time announces the dead letters that it takes along', async () => {
  await goethe(['consume', 'a', '-c', 'job', '--max-attempts', '1', '--exec', 'exit 3', '--drain'])
  const trim = (...args: string[]) => goethe(['trim', 'a', '--before', ...args])
  expect((await trim('seq:1', '--dry-run', '--text')).stdout).not.toContain('dead letter')
  expect((await trim('end', '--yes')).stderr).not.toContain('dead letter')
  expect(jsonLines((await trim('now', '--dry-run', '--json')).stdout)).toEqual([
    { topic: 'a', wouldRemove: 0, wouldRemoveDeadLetters: 3 },
  ])
  const unasked = await trim('now')
  expect(unasked.code).toBe(2)
  expect(unasked.stderr).toMatch(/This removes 3 dead letters.* count as lost/)
  await trim('now', '--yes')
  expect(jsonLines((await goethe(['cursors', 'a', '--json'])).stdout)).toMatchObject([{ lost: 3 }])
})

test('an operator sees who holds a topic, releases it, and sees what is lost', async () => {
  await goethe(['consume', 'a', '--consumer', 'billing', '--hold', '--drain'])
  await goethe(['append', 'a'], { input: 'unfinished' })
  const { stderr } = await goethe(['retention', 'a', '--count', '1'])
  expect(stderr).toMatch(/consumer billing of topic 'a'.*goethe hold .* --release/)
  expect((await goethe(['hold', 'a', 'biling', '--release'])).code).toBe(3)
  await goethe(['hold', 'a', 'billing', '--release'])
  for (const option of ['--yes', '--dry-run']) {
    const refused = await goethe(['trim', 'a', '--before', 'seq:9', option])
    expect(refused.stderr).toContain("Sequence 9 is beyond the end of topic 'a'")
  }
  await goethe(['trim', 'a', '--before', 'end', '--yes'])
  expect(jsonLines((await goethe(['cursors'])).stdout)).toMatchObject([{ hold: false, lost: 1 }])
  await goethe(['append', 'a'], { input: 'next' })
  const next = await goethe(['consume', 'a', '--consumer', 'billing', '--drain'])
  expect(next.stderr).toContain('has lost 1 unfinished event to')
})

test.for(['*::a:b', '*:a'])('the printed command releases the hold on %s', async (topics) => {
  await goethe(['hold', topics, 'billing'])
  const { stderr } = await goethe(['retention', 'a', '--count', '1'])
  expect(stderr).toContain(`goethe hold '${topics}' billing --release`)
  await goethe(['hold', topics, 'billing', '--release'])
  expect(jsonLines((await goethe(['cursors'])).stdout)).toMatchObject([{ hold: false }])
})

test.for(['a', 'unborn', 'a*', '*', '*::a:b'])(
  'a mistyped hold on %s can be deleted',
  async (topics) => {
    await goethe(['hold', topics, 'biling'])
    const remove = () => goethe(['delete', topics, '--consumer', 'biling', '--yes'])
    expect((await remove()).code).toBe(0)
    expect((await goethe(['cursors'])).stdout).toBe('')
    expect((await remove()).code).toBe(3)
  },
)

test('delete keeps a topic that has a newer event or is in use', async () => {
  const ids = jsonLines((await goethe(['read', 'a', '--json'])).stdout).map(({ id }) => String(id))
  const remove = async (...flags: string[]) =>
    (await goethe(['delete', 'a', '--yes', ...flags])).stderr
  await goethe(['hold', 'a', 'billing'])
  expect(await remove('--last-id', ids[1]!)).toContain(`event ${ids[2]} was appended`)
  expect(await remove('--if-unused')).toContain("consumer 'billing' holds it")
  expect(await remove('--last-id', 'seq:3')).toContain('must be the id of an event')
  expect(await remove('--if-unused', '--consumer', 'billing')).toContain('cannot be used with')
  expect((await goethe(['delete', 'a', '--yes', '--last-id', ids[2]!])).code).toBe(0)
})

test('delete tells how to name a consumer of several topics', async () => {
  await goethe(['hold', 'a*', 'billing'])
  const { code, stderr } = await goethe(['delete', 'a', '--consumer', 'billing', '--yes'])
  expect([code, stderr]).toEqual([3, expect.stringContaining("pass '*:a' as the topic")])
})

test('a retention for a topic without events says so, because the name may be wrong', async () => {
  const { code, stderr } = await goethe(['retention', 'b', '--count', '5'])
  expect([code, stderr]).toEqual([0, expect.stringContaining('There is no topic b yet')])
})

describe('a command announces what it removes', () => {
  test('trim, also with --yes', async () => {
    const { code, stderr } = await goethe(['trim', 'a', '--before', '2026-01-03', '--yes'])
    expect({ code, stderr }).toEqual({
      code: 0,
      stderr: `${firstTwo}\n`,
    })
  })

  test('trim, with the consumer that holds the rest', async () => {
    await goethe(['seek', 'a', 'seq:2', '--consumer', 'billing', '--hold'])
    const { stderr } = await goethe(['trim', 'a', '--before', 'now', '--yes'])
    expect(stderr).toContain('This removes 1 event of a up to #1, from 2026-01-01T00:00:00Z')
    expect(stderr).toContain('2 remain; consumer billing holds the events after them.')
    const dryRun = await goethe(['trim', 'a', '--before', 'now', '--dry-run'])
    expect(jsonLines(dryRun.stdout)).toEqual([{ topic: 'a', wouldRemove: 0, heldBy: 'billing' }])
  })

  test.each([
    [['--count', '1'], firstTwo],
    // A log that opens long after its last event doubts the clock for a day.
    [['--age', '1 hour'], 'Within a day, this removes 1 event of a '],
    [['--size', '19'], firstTwo],
  ])('retention with %j', async (bounds, sentence) => {
    const { code, stderr } = await goethe(['retention', 'a', ...bounds])
    expect(code).toBe(0)
    expect(stderr).toContain(sentence)
  })

  test('retention, which asks for confirmation on a terminal', async () => {
    const args = ['retention', 'a', '--count', '1']
    expect(await goethe(args, { terminal: true, input: 'n\n' })).toMatchObject({ code: 1 })
    expect(jsonLines((await goethe(['retention', 'a'])).stdout)).toMatchObject([
      { retention: null },
    ])
    expect(await goethe([...args, '--yes'], { terminal: true })).toMatchObject({ code: 0 })
  })

  test('retention, and what it stops, also if it removes nothing yet', async () => {
    const { code, stderr } = await goethe(['retention', 'a', '--count', '3'])
    expect(code).toBe(0)
    expect(stderr).toMatch(
      /^While .* decide and fold .* workflows refuse .* lift the retention.*\n$/,
    )
  })

  test('delete', async () => {
    const { stderr } = await goethe(['delete', 'a', '--yes'])
    expect(stderr).toBe(
      'This removes a with 3 events, from 2026-01-01T00:00:00Z to 2026-01-03T00:00:00Z, its ' +
        'consumers and settings.\n',
    )
  })

  test('seek, if a consumer skips events or gets them again', async () => {
    const move = async (to: string) => (await goethe(['seek', 'a', to, '-c', 'billing'])).stderr
    await move('start')
    await move('seq:2')
    expect(await move('end')).toBe('This moves billing from #1 to #3: it skips 2 events.\n')
    expect(await move('start')).toBe('This moves billing from #3 to #0: it gets 3 events again.\n')
  })
})

describe('an ambiguous or misspelt command removes nothing', () => {
  test.each([
    [['trim', 'a', '--before', '20190503', '--yes'], '2019-05-03 where it is a time'],
    [['trim', 'a', '--before', '3', '--yes'], '-3d for days, or seq:3'],
    [['trim', 'a', '--before', '-6m', '--yes'], '-6min where it is minutes'],
    [['retention', 'a', '--age', '6m'], '6min where it is minutes, or 183d where it is months'],
  ])('%j', async (args, readings) => {
    const { code, stderr } = await goethe(args)
    expect(code).toBe(2)
    expect(stderr).toContain(readings)
    const [described] = jsonLines((await goethe(['describe', 'a'])).stdout)
    expect(described).toMatchObject({ count: 3, retention: null })
  })

  test.each([
    ['tail', 'read --follow'],
    ['trm', undefined],
    ['delet', undefined],
    ['reed', 'read'],
  ])('%s is unknown, and the suggestion is %s', async (name, suggestion) => {
    const { code, stderr } = await goethe([name, 'a'])
    expect(code).toBe(2)
    expect(stderr).toContain(`unknown command '${name}'`)
    expect(/Did you mean (.*)\?/.exec(stderr)?.[1]).toBe(suggestion)
  })
})

test('a time ago can be an argument', async () => {
  const options = ['--nearest', 'previous', '--payload', 'text']
  const { code, stdout } = await goethe(['seek', 'a', '-5m', ...options])
  expect(code).toBe(0)
  expect(jsonLines(stdout)).toMatchObject([{ sequence: 3 }])
})

test('a prefix without topics is not reported as an empty log', async () => {
  const { stderr } = await goethe(['topics', '--prefix', 'A', '--text'])
  expect(stderr).toBe("no topic begins with 'A'; there are others, such as 'a'\n")
})

function goethe(args: readonly string[], options: RunOptions = {}): Promise<RunResult> {
  return runGoethe(args, { ...options, environment: { GOETHE_DATA: data } })
}

test('a retention announces that an import stays for its day', async () => {
  await goethe(['append', 'a', '--time-field', 'at'], { input: '{"at":"2026-01-04"}' })
  const { stderr } = await goethe(['retention', 'a', '--age', '30d'])
  expect(stderr).toMatch(/removes 3 events of a up to .*\nWithin a day, this removes 1 event of a /)
})

test('a trim tells of older events that stay, and fails if they are a day older', async () => {
  await goethe(['append', 'a', '--time-field', 'at'], { input: '{"at":"2026-01-01T12:00Z"}' })
  const trim = (before: string) => goethe(['trim', 'a', '--before', before, '--yes', '--json'])
  const near = await trim('2026-01-02')
  expect([near.code, jsonLines(near.stdout)]).toMatchObject([
    0,
    [{ count: 1, oldestLeft: '2026-01-01T12:00:00.000Z' }],
  ])
  const far = await trim('2026-01-03')
  expect(far.code).not.toBe(0)
  for (const { stderr } of [near, far])
    expect(stderr).toContain('events, from 2026-01-01T12:00:00Z on')
})

test.for(['--yes', '--dry-run'])('a trim with %s refuses a future time at once', async (flag) => {
  const { code, stdout, stderr } = await goethe(['trim', 'a', '--before', '2200-01-01', flag])
  expect([code, stdout]).toEqual([2, ''])
  expect(stderr).toMatch(/^goethe: The time of a trim must not be in the future/)
})
