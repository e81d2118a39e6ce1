/** Every later version must read the fixtures, which fixtures/write.mjs wrote. */
import { createHash } from 'node:crypto'
import { createReadStream } from 'node:fs'
import { cp, readFile } from 'node:fs/promises'
import { join } from 'node:path'
import type { EventLog } from '@goethe/core'
import { featureFacts, logFeatures } from '@goethe/core/internal/format'
import { expect, it } from 'vitest'
import { problemsOf } from '../../core/tests-support/problems.js'
import { tempFolder } from '../../core/tests-support/temp-folder.js'
import { openLog } from './open-log.js'

const fixtures = join(import.meta.dirname, '../fixtures')

async function contentOf(log: EventLog) {
  const events = await log.read('*').toArray()
  const rows = events.map((event) => [
    `${event.id}`,
    event.topic,
    event.type,
    event.tags,
    event.text(),
  ])
  return {
    hash: createHash('sha256').update(JSON.stringify(rows)).digest('hex'),
    consumers: (await log.cursors()).map(({ consumer }) => consumer),
    work: (await log.cursors()).map(({ acknowledgedAhead, retrying }) => [
      acknowledgedAhead,
      retrying,
    ]),
    waiting: JSON.parse(JSON.stringify(await log.scheduled('*'))) as unknown,
    times: JSON.parse(JSON.stringify(await timesOf(log))) as unknown,
    features: log.status().features,
    problems: await problemsOf(log),
  }
}

async function timesOf(log: EventLog) {
  const period = await log.read('orders', { since: '0001-01' }).toArray()
  return {
    period: period.map(({ sequence, time }) => [sequence, time]),
    days: await log.histogram('orders', { interval: '1d' }),
  }
}

async function expectedOf(feature: string) {
  const content = JSON.parse(await readFile(join(fixtures, feature, 'content.json'), 'utf8'))
  const optional = { work: expect.any(Array), waiting: [], times: expect.any(Object) }
  return { ...optional, ...content, features: expect.arrayContaining([feature]), problems: [] }
}

it.for(logFeatures)('reads a log with %s, before and after an upgrade', async (feature) => {
  await using folder = await tempFolder()
  await cp(join(fixtures, feature, 'log'), folder.path, { recursive: true })
  for (const upgrade of [false, true]) {
    await using log = await openLog(folder.path, { upgrade, holdScheduled: true })
    expect(await contentOf(log)).toEqual(await expectedOf(feature))
  }
})

it.for(logFeatures.filter((feature) => featureFacts[feature].isExported))(
  'imports an export with %s',
  async (feature) => {
    await using folder = await tempFolder()
    await using log = await openLog(folder.path, { holdScheduled: true })
    await log.importFrom(createReadStream(join(fixtures, feature, 'export')))
    expect(await contentOf(log)).toEqual(await expectedOf(feature))
  },
)

it('docs/5-operate/upgrading.md lists every feature', async () => {
  const page = await readFile(
    new URL('../../../docs/5-operate/upgrading.md', import.meta.url),
    'utf8',
  )
  for (const [name, { bit, content, isExported }] of Object.entries(featureFacts)) {
    expect(page).toContain(`| \`${name}\` | ${bit} | ${content} | ${isExported ? 'yes' : 'no'} |`)
  }
})
