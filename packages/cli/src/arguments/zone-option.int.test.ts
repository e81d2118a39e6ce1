import { join } from 'node:path'
import { TimeZone, positionInUtc } from '@goethe/core/internal/arguments'
import { beforeEach, describe, expect, test } from 'vitest'
import { jsonLines, runGoethe } from '../../tests-support/run-goethe.js'
import { temporaryFolder } from '../../tests-support/temporary-folder.js'

test.for([
  ['Europe/Berlin', '2022-03', '2022-02-28T23:00:00Z'],
  ['Europe/Berlin', '2023-10-29 02:30:00,1230', '2023-10-29T00:30:00,1230Z'],
  ['Europe/Berlin', '2023-03-26T02:30', '2023-03-26T01:00:00Z'],
  ['Europe/Berlin', '2022-03-01T00:00Z', '2022-03-01T00:00Z'],
  ['Europe/Berlin', '-5m', '-5m'],
  ['-07:00', '2019-07-01T12:00', '2019-07-01T19:00:00Z'],
  ['+0530', '2019-07-01', '2019-06-30T18:30:00Z'],
  ['+14', '0000-01', '0000-12-31T23:59:59Z'],
  ['+14', '1958-03', '1958-02-28T10:00:00Z'],
  ['-12', '9999-12-31T23:00', '9999-01-01T00:00:00Z'],
])('in %s, the position %s is %s', ([zone, text, expected]) => {
  expect(positionInUtc(text!, new TimeZone(zone!))).toBe(expected)
})

describe.each([
  ['Europe/Berlin', '+01:00', '+02:00'],
  ['-03:30', '-03:30', '-03:30'],
])('with --time-zone %s', (zone, winter, summer) => {
  let place: string[]
  const goethe = (line: string, input = '') =>
    runGoethe([...line.split(' '), '--time-zone', zone, ...place], { input })
  const sequences = async (line: string) =>
    jsonLines((await goethe(line)).stdout).map(({ sequence }) => sequence)
  const march = '--since 2022-03 --until 2022-04'

  beforeEach(async () => {
    const { folder, remove } = await temporaryFolder()
    place = ['--data', join(folder, 'log')]
    const days = 'day\n2022-02-28 23:00\n2022-03-01\n2022-03-31 23:00\n2022-04-01\n'
    await goethe('import --topic sales --format csv --time-field day', days)
    return remove
  })

  test('positions are local', async () => {
    expect(await sequences(`read sales ${march}`)).toEqual([2, 3])
    expect(await sequences('export --from 2022-04 --to 2022-02-28T23:30 --reverse')).toEqual([
      4, 3, 2,
    ])
    expect(await sequences('read sales --to 2022-03-31T23:30 --tail 1')).toEqual([3])
    expect(await sequences('seek sales 2022-03')).toEqual([2])
    expect(await sequences('consume sales -c billing --from 2022-04 --limit 1')).toEqual([4])
    expect((await goethe('trim sales --before 2022-03 --yes')).stdout).toContain('"count":1')
  })

  test('CSV and text have local times, and JSON has UTC', async () => {
    const first = `2022-03-01T00:00:00.000${winter}`
    for (const command of ['read', 'export']) {
      const { stdout } = await goethe(`${command} sales ${march} --format csv --fields time`)
      expect(stdout).toBe(`time\n${first}\n2022-03-31T23:00:00.000${summer}\n`)
    }
    for (const line of ['read sales', 'seek sales 2', 'consume sales -c billing --limit 2'])
      expect((await goethe(`${line} --text`)).stdout).toContain(`${first} #2`)
    expect((await goethe('seek sales 2')).stdout).toContain(new Date(first).toISOString())
  })

  test('a histogram counts the period of a read', async () => {
    for (const period of [march, '--from 2022-03 --to 2022-04']) {
      const { stdout, stderr } = await goethe(`histogram sales ${period}`)
      expect([jsonLines(stdout), stderr]).toMatchObject([[{ count: 2 }], ''])
    }
  })
})
