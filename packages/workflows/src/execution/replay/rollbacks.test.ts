import { expect, test } from 'vitest'
import { inMemory } from '../../../tests-support/logs.js'
import { day, fail, minute, setUp } from '../../../tests-support/set-up.js'
import type { Run } from '../../index.js'

type Release = 'broken' | 'rolled back' | 'repaired'
/** A step whose name begins with 'audit' fails in the broken release, and waits two days for its next attempt. */
type Act = (name: string) => Promise<unknown>
type Program = (run: Run, act: Act, release: Release) => Promise<unknown>

/** Takes a run through three releases. Returns how it ends, and all its effects. */
async function rolledBack(program: Program): Promise<string[]> {
  const { log, define, deploy } = await setUp(inMemory)
  const effects: string[] = []
  const deployments: [Release, number[]][] = [
    ['broken', [0, minute]],
    ['rolled back', [minute, day]],
    // The first of these workers stores nothing about the step, and the last knows only the journal.
    ['repaired', [minute]],
    ['repaired', [day]],
    ['repaired', [day, 3 * day]],
  ]
  for (const [release, times] of deployments) {
    const { flows, worker, pass } = await deploy({
      async job(run) {
        const act: Act = (name) => {
          const isBroken = release === 'broken' && name.startsWith('audit')
          const work = () => (isBroken ? fail('a bug') : effects.push(name))
          return run.step(name, work, { retryDelayMs: 2 * day })
        }
        await program(run, act, release)
        await run.sleep('rest', 3 * day)
      },
    })
    if (release === 'broken') await flows.start('job', 'r')
    else await log.append('workflows', { type: 'Woken', tags: ['run:r'], data: { name: '' } })
    for (const ms of times) await worker.idle().then(() => pass(ms))
    await worker.close()
  }
  const { state, error } = await define({}).describe('r')
  return [error?.name ?? state, ...effects]
}

/** The rollback removes `addition`, so that the approval wins. */
const racing =
  (addition: Program): Program =>
  async (run, act, release) => {
    const approved = run
      .sleep('approved', minute)
      .then(() => release === 'rolled back' || addition(run, act, release))
    const deadline = run.sleep('deadline', day)
    await act(await Promise.race([approved.then(() => 'ship'), deadline.then(() => 'refund')]))
  }

test('a step that returns after a rollback leaves a race decided', async () => {
  expect(await rolledBack(racing((_run, act) => act('audit')))).toEqual([
    'completed',
    'ship',
    'audit',
  ])
})

test('it does so between a finished step and one that never began', async () => {
  const program = racing(async (_run, act) => {
    for (const name of ['check', 'audit', 'report']) await act(name)
  })
  expect(await rolledBack(program)).toEqual(['completed', 'check', 'ship', 'audit', 'report'])
})

test('it does so if the function needs its result', async () => {
  const program = racing(async (_run, act) => ((await act('audit')) as number).toFixed())
  expect(await rolledBack(program)).toEqual(['completed', 'ship', 'audit'])
})

test('parallel steps that return leave a race decided', async () => {
  const program = racing((_run, act) => Promise.all([act('audit-a'), act('audit-b')]))
  expect(await rolledBack(program)).toEqual(['completed', 'ship', 'audit-a', 'audit-b'])
})

test('a race stays decided if the repair also adds an earlier step', async () => {
  const program: Program = async (run, act, release) => {
    if (release === 'repaired') await act('check')
    await racing(() => act('audit'))(run, act, release)
  }
  expect(await rolledBack(program)).toEqual(['completed', 'ship', 'check', 'audit'])
})

test('a race stays decided if the repair also removes a step that the rollback had added', async () => {
  const program: Program = async (run, act, release) => {
    const expired = Promise.resolve(release === 'rolled back' && act('check')).then(() =>
      run.sleep('deadline', day),
    )
    const approved = run
      .sleep('approved', minute)
      .then(() => release === 'rolled back' || act('audit'))
    await act(await Promise.race([approved.then(() => 'ship'), expired.then(() => 'refund')]))
  }
  expect(await rolledBack(program)).toEqual(['completed', 'check', 'ship', 'audit'])
})

test('a run stops if a wait that returns would reverse its race', async () => {
  expect(await rolledBack(racing((run) => run.sleep('cool', 2 * day)))).toEqual(['Stopped', 'ship'])
})

test('an unfinished step still loses its race if a release adds a step and the next removes it', async () => {
  const program: Program = async (run, act, release) => {
    if (release === 'rolled back') await act('check')
    const deadline = run.sleep('deadline', minute)
    await act(await Promise.race([act('audit').then(() => 'ship'), deadline.then(() => 'refund')]))
  }
  expect(await rolledBack(program)).toEqual(['completed', 'refund', 'check', 'audit'])
})

test('an unfinished step still loses its race if the step before it gets its old name back', async () => {
  const program: Program = async (run, act, release) => {
    const deadline = run.sleep('deadline', minute)
    const audited = act(release === 'rolled back' ? 'test' : 'check').then(() => act('audit'))
    await act(await Promise.race([audited.then(() => 'ship'), deadline.then(() => 'refund')]))
  }
  expect(await rolledBack(program)).toEqual(['completed', 'check', 'refund', 'test', 'audit'])
})
