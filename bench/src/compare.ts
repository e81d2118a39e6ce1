import { mkdtemp, mkdir, rm } from 'node:fs/promises'
import { join } from 'node:path'
import { alternate } from './alternate'
import type { Job } from './job'
import { runJob } from './run-job'
import type { Contestant, Sample, ScaleName, Scenario } from './scenario'

export interface Settings {
  /** The name of the suite that the scenarios belong to. */
  suite: string
  scale: ScaleName
  rounds: number
  /** The directory in which stores are created and removed again. */
  directory: string
  /** A checkout of an earlier version of Goethe, if there is one to compare with. */
  earlier: string | undefined
  /** The directory for CPU profiles, if they are wanted. */
  profiles: string | undefined
}

/** The results of a scenario. */
export interface Comparison {
  scenario: Scenario
  outcomes: Outcome[]
}

/** The rounds of a contestant, or the reason why it could not be measured. */
export interface Outcome {
  contestant: string
  /** One sample for each round or lap. Contestants with `once` run only one round. */
  samples: Sample[]
  failure: string | undefined
}

/**
 * Measures the contestants in turn, round by round, so that a change in the speed of the machine
 * affects all of them. Every second round runs in reverse order, so that no contestant always
 * follows the same other one. Each turn has its own process and an empty directory.
 */
export async function compare(
  scenario: Scenario,
  settings: Settings,
  onTurn: (contestant: string) => void,
): Promise<Comparison> {
  const outcomes = scenario.contestants.map(({ name }): Outcome => ({
    contestant: name,
    samples: [],
    failure: undefined,
  }))
  const data = await ensureData(scenario, settings, outcomes, onTurn)
  for (let round = 0; round < settings.rounds; round++) {
    const turns = scenario.contestants.map((contestant, index) => ({ contestant, index }))
    if (round % 2 === 1) turns.reverse()
    await alternate(
      turns.map(({ contestant, index }) => async (pause) => {
        const outcome = outcomes[index]!
        if (outcome.failure !== undefined || (contestant.once === true && round > 0)) return
        onTurn(contestant.name)
        await takeTurn(scenario, contestant, settings, data, round, outcome, pause)
      }),
    )
  }
  mustAgree(scenario, outcomes)
  return { scenario, outcomes }
}

/**
 * Builds the data set unless another scenario has already done so, and resolves with its directory.
 */
async function ensureData(
  scenario: Scenario,
  settings: Settings,
  outcomes: Outcome[],
  onTurn: (contestant: string) => void,
): Promise<string> {
  if (scenario.data === undefined) return ''
  const data = join(settings.directory, scenario.data.name)
  const isNew = (await mkdir(data, { recursive: true })) !== undefined
  if (!isNew) return data
  onTurn(`data set ${scenario.data.name}`)
  try {
    await runJob(jobFor(scenario, undefined, settings, data, data, false))
  } catch (error) {
    await rm(data, { recursive: true, force: true })
    for (const outcome of outcomes) outcome.failure = `No data: ${messageOf(error)}`
  }
  return data
}

async function takeTurn(
  scenario: Scenario,
  contestant: Contestant,
  settings: Settings,
  data: string,
  round: number,
  outcome: Outcome,
  pause: () => Promise<void>,
) {
  const directory = await mkdtemp(join(settings.directory, 'turn-'))
  try {
    const job = jobFor(scenario, contestant.name, settings, directory, data, round === 0)
    const environment = await scenario.environment?.(settings.directory)
    outcome.samples.push(...(await runJob(job, settings.profiles, pause, environment)))
  } catch (error) {
    outcome.failure = messageOf(error)
  } finally {
    await rm(directory, { recursive: true, force: true })
  }
}

function jobFor(
  scenario: Scenario,
  contestant: string | undefined,
  { suite, scale, earlier }: Settings,
  directory: string,
  data: string,
  verify: boolean,
): Job {
  return { suite, scenario: scenario.name, contestant, directory, data, scale, verify, earlier }
}

function mustAgree({ name }: Scenario, outcomes: readonly Outcome[]) {
  const found = new Set(
    outcomes.flatMap(({ samples }) => samples.map(({ agreement }) => agreement)),
  )
  if (found.size > 1) throw new Error(`${name}: contestants found ${[...found].join(' and ')}`)
}

const messageOf = (error: unknown) => (error instanceof Error ? error.message : String(error))
