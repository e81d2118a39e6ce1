import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { type TestContext, beforeAll, describe, expect, test } from 'vitest'
import { runsAll } from '../../packages/core/tests-support/all-tests.js'
import { hasPostgres } from '../../packages/postgres/tests-support/postgres-server.js'
import { tempFolder } from '../../packages/server/tests-support/temp-folder.js'
import { hasNginx } from '../../tests/browser/nginx-process.js'
import { type Setup, type Use, deploy, setups } from './tests-support/deployment.js'
import {
  type Commands,
  type Program,
  build,
  hasGo,
  hasPython,
  programs,
} from './tests-support/programs.js'
import { Team } from './tests-support/team.js'

/** CI runs each worker and each setup once. */
const sample: [Program, Setup][] = [
  ['Python over HTTP', 'a directory'],
  ['Python over gRPC', 'nginx, TLS and a token'],
  ['Go', 'PostgreSQL'],
]
const table = runsAll
  ? programs.flatMap((program) => setups.map((setup): [Program, Setup] => [program, setup]))
  : sample

const shortLeaseMs = 1500
let commands: Record<'shipped' | 'controlled', Commands>

// The tests run concurrently because they mostly wait for timeouts.
describe.skipIf(!hasPython || !hasGo || !hasNginx || !hasPostgres)(
  'workers',
  { concurrent: true },
  () => {
    beforeAll(async () => {
      const folder = await tempFolder()
      commands = {
        shipped: await build(join(folder.path, 'shipped'), 'shipped'),
        controlled: await build(join(folder.path, 'controlled'), 'controlled'),
      }
      return () => folder[Symbol.asyncDispose]()
    })

    test.for(table)('three of %s handle each event, with %s', async ([program, setup], context) => {
      const team = await createTeam(program, 'controlled', setup, context)
      await team.log.append('orders', 'too early', { time: '2019-05-02T23:59:59Z' })
      await team.append(12, '2019-05-03')

      // No lease expires in these steps, so they can count the jobs exactly on any machine.
      team.start(3, { ACK_TIMEOUT_MS: '3600000', MAX_ATTEMPTS: '2' })
      await sharesTheLoad(team)
      await reportsAFailure(team)
      await finishesItsJobOnSigterm(team)

      team.start(3, { ACK_TIMEOUT_MS: String(shortLeaseMs) })
      await survivesAKill(team)
      await keepsALongJob(team)
      if (runsAll) await survivesARestart(team, 'SIGTERM')
      await survivesARestart(team, 'SIGKILL')
      await replays(team)
      expect(await team.log.describe('orders/dead-letters')).toMatchObject({ count: 1 })
    })

    test.for(programs)(
      '%s runs as shipped, only with a valid token and certificate',
      async (program, context) => {
        const team = await createTeam(program, 'shipped', 'nginx, TLS and a token', context)
        await team.log.append('orders', { tags: ['job:1'], data: { item: 'Egmont' } })
        await team.log.redact('orders', {
          match: { tags: ['job:1'] },
          reason: 'Cancelled',
          keepTags: [],
        })
        const { firstId } = await team.log.append('orders', { data: { item: 'Faust' } })

        const refused = team.spawn({ GOETHE_TOKEN: 'wrong' })
        expect(await refused.exited).toBe(1)
        expect(refused.stderr).toContain('UNAUTHENTICATED')

        const distrustful = team.spawn({ GOETHE_TLS_CA: '' })
        team.workers.push(distrustful)
        await team.until(() => /certificate/i.test(distrustful.stderr))

        const worker = team.spawn({})
        team.workers.push(worker)
        await team.until(() => worker.lines.length > 0)
        expect(await Promise.all(team.workers.map((one) => one.kill('SIGINT')))).toEqual([0, 0])
        expect(worker.lines).toEqual([`billed Faust for event ${firstId}`])
        expect(worker.stderr).not.toContain('The job of event')
        expect(await team.lag()).toBe(0)
      },
    )
  },
)

async function sharesTheLoad(team: Team): Promise<void> {
  await team.untilAllAreBusy()
  expect(new Set(team.workers.map(({ running }) => running))).toEqual(new Set(team.ids.slice(0, 3)))
  expect((await team.log.describeConsumer('orders', 'billing')).instances).toBe(3)
  await team.drain()
  expect(team.lines()).toHaveLength(12)
}

async function reportsAFailure(team: Team): Promise<void> {
  // This payload is no text, and it exceeds gRPC's default limit.
  const { firstId } = await team.log.append('orders', new Uint8Array(4_200_000).fill(255))
  await team.drain('fail')
  expect(team.lines().filter((line) => line === `${firstId} 4200000`)).toHaveLength(2)
  const letter = await team.log.seek('orders/dead-letters', 'end')
  expect(letter?.metadata?.deadLetter?.error).toContain('no such item')
}

async function finishesItsJobOnSigterm(team: Team): Promise<void> {
  await team.append(3)
  await team.untilAllAreBusy()
  const exits = team.workers.map((worker) => worker.kill('SIGTERM'))
  await team.drain()
  expect(await Promise.all(exits)).toEqual([0, 0, 0])
  expect((await team.log.describeConsumer('orders', 'billing')).instances).toBe(0)
  team.workers.length = 0
}

async function survivesAKill(team: Team): Promise<void> {
  await team.append(12)
  await team.untilAllAreBusy()
  await team.workers.pop()!.kill('SIGKILL')
  team.start(1, { ACK_TIMEOUT_MS: String(shortLeaseMs) })
  await team.drain()
}

/** A stalled machine can cost any worker its lease. But one that does not extend loses it in every round. */
async function keepsALongJob(team: Team): Promise<void> {
  let runs = 0
  for (let round = 0; round < 10 && runs !== 1; round++) {
    await team.append(1)
    const count = (): number =>
      team.lines().filter((line) => line.startsWith(`${team.ids.at(-1)} `)).length
    await team.until(() => count() > 0)
    await sleep(2 * shortLeaseMs)
    await team.drain()
    runs = count()
  }
  expect(runs).toBe(1)
}

async function survivesARestart(team: Team, signal: NodeJS.Signals): Promise<void> {
  await team.append(2)
  await team.until(() => team.busy.length >= 2)
  for (const worker of team.workers) worker.stderr = ''
  await team.server.stop(signal)
  // One worker is idle, one ends its job during the outage, and one ends it afterwards.
  const others = team.workers.filter((worker) => worker !== team.busy[0])
  await team.until(() => {
    for (const worker of others) worker.end('succeed')
    return others.every(({ stderr }) => stderr.includes('A request failed'))
  })
  await team.server.start()
  await team.drain()
  await team.append(12)
  await team.untilAllAreBusy()
  await team.drain()
}

async function replays(team: Team): Promise<void> {
  const from = new Date(Date.now() + 1)
  await team.until(() => Date.now() > from.getTime())
  const earlier = team.ids.length
  await team.append(6)
  await team.drain()
  await team.append(2)
  await team.until(() => team.busy.length >= 2)

  // One worker is idle, one learns of the seek during its job, and one when it sends its ack.
  const [first, second] = team.busy
  await team.log.cursor('orders', 'billing').seek(from)
  first!.end('await-loss')
  second!.end('succeed')
  team.forget(earlier)
  await team.untilAllAreBusy()
  await team.drain()
}

async function createTeam(
  program: Program,
  job: keyof typeof commands,
  setup: Setup,
  context: TestContext,
): Promise<Team> {
  const use: Use = (resource) => {
    context.onTestFinished(async () => resource[Symbol.asyncDispose]())
    return resource
  }
  return new Team(
    await deploy(setup, program === 'Python over gRPC', use),
    commands[job][program],
    use,
  )
}
