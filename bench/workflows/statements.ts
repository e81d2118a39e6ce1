import { setTimeout as delay } from 'node:timers/promises'
import { eachInFlight } from '../events/in-flight'
import { type Traffic, startCountingProxy } from '../postgres/counting-proxy'
import { addressOf, createDatabase, serverVariable } from '../postgres/database'
import { mustEqual } from '../src/measure'
import type { Run, Sample, Scenario } from '../src/scenario'
import { type EngineKind, eachEngine, goethe, steps } from './engines'

const inSeries = 'in a series, with polls'
const runsInSeries = 50
const loneRuns = 5
const pauseMs = 130
const silenceMs = 50
const timerSlowdown = 50

export const statementsOfRun: Scenario = {
  name: 'statements',
  title: 'one run of five steps',
  unit: 'statements',
  contestants: eachEngine(count),
  goals: [{ ours: goethe.name, metric: 'alone', atMost: 10 }],
}

async function count(kind: EngineKind, { earlier }: Run): Promise<Sample> {
  const { url, traffic } = await startCountingProxy(addressOf('postgres'))
  process.env[serverVariable] = url
  const engine = await kind.open(await createDatabase(), earlier)
  let runs = 0
  async function statementsOfEach(length: number): Promise<number> {
    await delay(pauseMs)
    const before = traffic.statements
    await eachInFlight(length, 1, async () =>
      mustEqual('The result', await engine.run(`run-${runs++}`), steps),
    )
    await silence(traffic)
    return (traffic.statements - before) / length
  }

  // The first run creates the topic and opens connections.
  await statementsOfEach(1)
  const average = await statementsOfEach(runsInSeries)
  const counts: number[] = []
  const restoreTimers = slowTimers()
  while (counts.length < loneRuns) counts.push(await statementsOfEach(1))
  restoreTimers()
  mustEqual('Stored steps', await engine.countSteps(), runs * steps)
  await engine.close()
  // A poll can only add statements.
  const alone = Math.min(...counts)
  return { rate: alone, metrics: { alone, [inSeries]: average } }
}

/** Waits for the statements that follow a result, such as acknowledgements. */
async function silence(traffic: Readonly<Traffic>): Promise<void> {
  for (;;) {
    const { statements, unanswered } = traffic
    await delay(silenceMs)
    if (unanswered === 0 && traffic.statements === statements) return
  }
}

/** Keeps regular polls out of the counts, also on a busy machine. Returns the function that undoes this. */
function slowTimers(): () => void {
  const { setTimeout } = globalThis
  const now = performance.now.bind(performance)
  const start = now()
  const delayMsMax = 2 ** 31 - 1
  performance.now = () => start + (now() - start) / timerSlowdown
  globalThis.setTimeout = ((call: (...args: unknown[]) => void, ms = 0, ...args: unknown[]) =>
    setTimeout(call, Math.min(ms * timerSlowdown, delayMsMax), ...args)) as typeof setTimeout
  return () => {
    performance.now = now
    globalThis.setTimeout = setTimeout
  }
}
