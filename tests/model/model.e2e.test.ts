import { execFile } from 'node:child_process'
import { beforeAll, expect, it } from 'vitest'
import { runsAll } from '../../packages/core/tests-support/all-tests.js'
import { hasPostgres } from '../../packages/postgres/tests-support/postgres-server.js'
import { bundleModel } from './bundle.ts'

// The seeds take a few minutes, and many times as long beside other tests on a busy machine.
const timeout = 1_800_000

let program: string

beforeAll(async () => {
  program = await bundleModel()
})

/**
 * Runs seeds, by default the first ones, and returns the promises that none of them has checked. In memory, it adds the
 * situations that none has met. The other ways would need too many seeds to meet all by chance.
 */
async function assertPasses(
  seeds: number,
  way: string,
  { from = 1, more = [] as string[] } = {},
): Promise<string[]> {
  const options = ['--from', `${from}`, '--seeds', `${seeds}`, '--way', way, '--jobs', '1', ...more]
  const output = await new Promise<string>((resolve) => {
    execFile(process.execPath, [program, ...options], (_, out, errors) => resolve(out + errors))
  })
  // The message of a failed assertion would show only the beginning of the output.
  const failures = output.match(/^Seed \d+ fails [^]*? --trace$/gm)
  if (failures !== null) throw new Error(failures.join('\n'))
  expect(output).toContain(`\n${seeds} of ${seeds} seeds from ${from} pass`)
  const missed = way === 'memory' ? /(?<=Not (?:checked|met): ).*/g : /(?<=Not checked: ).*/g
  return output.match(missed) ?? []
}

/** CI runs a third of the seeds. */
function shareOf(seeds: number): number {
  return runsAll ? seeds : Math.ceil(seeds / 3)
}

/** On real files the seeds do not repeat exactly, so further ones run until each promise is checked. Each must pass. */
async function assertChecksAll(seeds: number, way: string, except: string[]): Promise<void> {
  let unchecked = await assertPasses(shareOf(seeds), way)
  for (let from = shareOf(seeds) + 1; unchecked.length > except.length && from <= 200; from += 8) {
    const again = await assertPasses(8, way, { from })
    unchecked = unchecked.filter((promise) => again.includes(promise))
  }
  expect(unchecked).toEqual(except)
}

const ofServers = [
  'Streams continue',
  'Acknowledged events are on two disks',
  'All members have the same order',
]

it('a log in a directory keeps all its promises', { timeout }, async () => {
  await assertChecksAll(70, 'segments', ofServers)
})

it('a log in memory keeps all its promises', { timeout }, async () => {
  await assertChecksAll(70, 'memory', [
    'A replaced directory is left alone',
    ...ofServers,
    'A repair accounts for what is missing',
  ])
})

it('a log with a bucket keeps the promises of buckets', { timeout }, async () => {
  await assertChecksAll(20, 'bucket', [])
})

it.skipIf(!hasPostgres)('a log in PostgreSQL keeps its promises', { timeout }, async () => {
  await assertPasses(shareOf(12), 'postgres')
})

// Few seeds, because these ways are slow and do not repeat exactly.
it.each([
  ['leveldb', 3],
  ['grpc', 5],
  ['http', 3],
  ['follower', 2],
  ['shared', 5],
])('the way %s keeps them too', async (way, seeds) => {
  await assertPasses(shareOf(seeds), way)
})

/*
 * With `--checkout` of release e8315a4 and the same `--without`, these seeds fail. A change of the operations
 * changes the seeds, so find them again then.
 *
 *     99       an event stands behind the one that its condition forbids
 *     34, 3    a reader gets redacted content, and a dead letter keeps it
 *     10       copied metadata hides an event from a query
 *     33, 2    a read model is ahead of its log; a consumer has no lag, and has never handled an event
 *
 * `scribble` would find its fault before these, and that release lacks the other things that are left out.
 */
it('the seeds pass that find the faults of an earlier release', async () => {
  const without =
    'scribble,waitForErasure,exists,keepTags,command,schedule,lists,idle,reports,reload,keys,before,times'
  await assertPasses(6, 'memory', {
    from: 2,
    more: [
      '--only',
      '2,3,10,33,34,99',
      '--without',
      `${without},consumerLists,describeConsumer,settleDeadLetter,permanent,catchUpTo,inheritProgress,jobs,setHold,crowds,deleteConditions,letters`,
    ],
  })
})
