// Moves a log with `goethe backup` and `goethe restore`, by the steps of docs/4-deploy/moving.md.
import { readFile } from 'node:fs/promises'
import { join } from 'node:path'
import type { EventLogApi } from '@goethe/core'
import { Projection, postgresStore } from '@goethe/projections'
import { openLog } from '@goethe/store'
import { beforeEach, describe, expect, test, vi } from 'vitest'
import { answersOf as allAnswersOf } from '../../../postgres/tests-support/exports.js'
import { hasPostgres } from '../../../postgres/tests-support/postgres-server.js'
import { useBareDatabase } from '../../../postgres/tests-support/test-database.js'
import { commitLines } from '../../tests-support/commits.js'
import { type RunOptions, jsonLines, runGoethe } from '../../tests-support/run-goethe.js'
import { temporaryFolder } from '../../tests-support/temporary-folder.js'

/** This command moves all real events: COMMITS=116196 npm test -- postgres-move -t real */
const commitCount = Number(process.env['COMMITS'] ?? 3000)

const hourMs = 3_600_000

interface Place {
  readonly options: string[]
  open(): Promise<EventLogApi>
}

async function goethe(place: Place, args: string[], options?: RunOptions): Promise<string> {
  const { code, stdout, stderr } = await runGoethe([...args, ...place.options], options)
  if (code !== 0) throw new Error(stderr)
  return stdout
}

async function use<Result>(
  place: Place,
  work: (log: EventLogApi) => Promise<Result>,
): Promise<Result> {
  await using log = await place.open()
  return await work(log)
}

/** A directory that has just opened does not know yet whether a projection is running. */
async function answersOf(log: EventLogApi): Promise<object> {
  const projections = (await log.projections()).map((one) => ({ ...one, isRunning: undefined }))
  return { ...(await allAnswersOf(log)), projections }
}

/** Leaves an ack, a delayed retry, a dead letter, an idempotency key and scheduled events, of which one is due. */
async function work(log: EventLogApi, key: string): Promise<void> {
  await log.append('orders', ['done', 'later', 'never'], { idempotencyKey: key })
  await using consumer = log.consumer('orders', 'billing', { maxAttempts: 3, deadLetter: 'failed' })
  for await (const { event, ack, nack } of consumer) {
    if (event.text() === 'done') await ack()
    else await nack(event.text() === 'later' ? { delayMs: hourMs } : { permanent: true })
    if (event.text() === 'never') break
  }
  await log.schedule('mails', 'due', { key, delayMs: 0 })
  await log.schedule('mails', 'daily', { key: `${key}-daily`, cron: '0 9 * * *' })
}

describe.skipIf(!hasPostgres)('a move', () => {
  const database = useBareDatabase()
  let folder: string
  beforeEach(async () => {
    const temporary = await temporaryFolder()
    folder = temporary.folder
    return temporary.remove
  })

  function newPlace(engine: string): Place {
    const schema = database.newSchema()
    const directory = join(folder, schema)
    return engine === 'directory'
      ? { options: ['--data', directory], open: () => openLog(directory, { holdScheduled: true }) }
      : {
          options: ['--postgres', database.server.address, '--postgres-schema', schema],
          open: () => database.open({ schema, holdScheduled: true }),
        }
  }

  const backupsOf = (place: Place): string => join(folder, 'backups', place.options.at(-1)!)

  /** Resolves with the number of events that the backup has. */
  async function copyChanges(from: Place, to: Place): Promise<unknown> {
    const [backup] = jsonLines(await goethe(from, ['backup', backupsOf(from), '--since-last']))
    await goethe(to, ['restore', backupsOf(from)])
    return backup!['events']
  }

  /** Runs a projection whose position is in PostgreSQL. Resolves with the sequences that this run has applied. */
  async function project(log: EventLogApi, name: string): Promise<number[]> {
    const sequences: number[] = []
    await using projection = new Projection(log, 'orders', {
      store: postgresStore(database.pool, name),
      apply: (events) => void sequences.push(...events.map(({ sequence }) => sequence)),
    })
    await Promise.all([projection.run(), projection.catchUp().then(() => projection.close())])
    return sequences
  }

  describe.each([
    ['directory', 'PostgreSQL'],
    ['PostgreSQL', 'directory'],
  ])('from %s to %s', (home, away) => {
    test('and back keeps every answer through incremental backups, and a projection goes on', async () => {
      const places = [home, away, home].map(newPlace)
      const applied: number[] = []
      for (const [from, to] of [places.slice(0, 2), places.slice(1)] as [Place, Place][]) {
        for (const step of ['full', 'incremental']) {
          await use(from, async (log) => {
            await work(log, `key-${applied.length}`)
            applied.push(...(await project(log, home)))
          })
          const events = await copyChanges(from, to)
          if (step === 'incremental') expect(events).toBe(4)
          expect(await use(to, answersOf)).toEqual(await use(from, answersOf))
        }
        expect(await goethe(from, ['backup', backupsOf(from), '--since-last', '--text'])).toContain(
          'nothing new',
        )

        await use(from, (log) => log.unschedule('mails', `key-${applied.length - 3}`))
        expect(await copyChanges(from, to)).toBe(0)
        expect(await use(to, answersOf)).toEqual(await use(from, answersOf))
        const again = await use(to, (log) =>
          log.append('orders', ['done', 'later', 'never'], { idempotencyKey: 'key-0' }),
        )
        expect(again).toMatchObject({ repeated: true, firstSequence: 1 })
      }
      await goethe(places[2]!, ['append', 'orders', 'last'])
      applied.push(...(await use(places[2]!, (log) => project(log, home))))
      expect(applied).toEqual(Array.from({ length: 13 }, (_, index) => index + 1))
    })

    test('stops a projection that has seen events after the last backup', async () => {
      const [from, to] = [newPlace(home), newPlace(away)]
      using _ = vi.spyOn(console, 'error').mockReturnValue()
      await goethe(from, ['append', 'orders', 'moved'])
      await copyChanges(from, to)
      await goethe(from, ['append', 'orders', 'left behind'])
      await use(from, (log) => project(log, `late-${home}`))
      await goethe(to, ['append', 'orders', 'new'])
      await expect(use(to, (log) => project(log, `late-${home}`))).rejects.toMatchObject({
        code: 'GOETHE_EVENT_NOT_FOUND',
      })
      await expect(copyChanges(from, to)).rejects.toThrow(
        `Restore into a new ${away === 'directory' ? away : 'schema'}`,
      )
    })
  })

  test('keeps a consumer paused', async () => {
    const [first, second, third] = [
      newPlace('directory'),
      newPlace('PostgreSQL'),
      newPlace('directory'),
    ]
    await use(first, (log) => work(log, 'key'))
    await copyChanges(first, second)
    await use(first, (log) => log.pauseConsumer('orders', 'billing'))
    await copyChanges(first, second)
    await copyChanges(second, third)
    for (const place of [second, third]) {
      expect(await use(place, (log) => log.cursors({ topic: 'orders' }))).toMatchObject([
        { paused: true },
      ])
    }
  })

  test('goes on after an interrupted restore, and shows its progress', async () => {
    const [from, to] = [newPlace('directory'), newPlace('PostgreSQL')]
    await use(from, async (log) => {
      for (let n = 0; n < 24; n++) await log.append('films', new Uint8Array(2 ** 19).fill(n))
    })
    const file = join(folder, 'backup')
    await goethe(from, ['backup', file])
    const input = (await readFile(file)).subarray(0, -(2 ** 20))
    expect((await runGoethe(['restore', '-', ...to.options], { input })).code).toBe(1)
    expect((await runGoethe(['append', 'a', 'x', ...to.options])).stderr).toContain(
      'Run `goethe restore` with the same backup',
    )
    expect((await runGoethe(['doctor', ...to.options])).stdout).toContain('a restore is incomplete')

    const { stdout, stderr } = await runGoethe(['restore', file, '--json', ...to.options], {
      terminal: true,
    })
    expect(stderr).toMatch(/Restoring \[.*%/)
    expect(jsonLines(stdout)[0]!['events']).toBeLessThan(24)
    expect(await use(to, answersOf)).toEqual(await use(from, answersOf))
  })

  test(`of ${commitCount} real events keeps every answer`, { timeout: 600_000 }, async () => {
    const [first, second, third] = [
      newPlace('directory'),
      newPlace('PostgreSQL'),
      newPlace('directory'),
    ]
    const lines = commitLines(commitCount)
    const fields = '--topic-field source --time-field time --type-field type --tag-field id'
    await goethe(first, ['import', ...fields.split(' ')], { input: lines.join('\n') })
    const { id, source, type, time } = JSON.parse(lines[commitCount >> 1]!)
    await goethe(first, ['consume', source, '--consumer', 'reader', '--limit', '1'])
    expect([await copyChanges(first, second), await copyChanges(second, third)]).toEqual([
      commitCount,
      commitCount,
    ])

    const questions = [
      ['topics'],
      ['cursors'],
      ['read', '*', '--tag', `id:${id}`],
      ['read', '*', '--type', type, '--from', time, '--reverse', '--limit', '500'],
      ['histogram', '*', '--interval', '30d'],
      ['seek', source, time],
      ['histogram', source, '--interval', '1d'],
    ]
    for (const question of questions) {
      const printed = jsonLines(await goethe(first, question))
      expect(printed).not.toEqual([])
      for (const place of [second, third])
        expect(jsonLines(await goethe(place, question))).toEqual(printed)
    }
    const answers = await use(first, answersOf)
    for (const place of [second, third]) expect(await use(place, answersOf)).toEqual(answers)
  })
})
