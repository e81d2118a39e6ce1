import { createDatabase } from '../postgres/database'
import { callsOf, numbers } from '../postgres/laps'
import { alternateLaps } from '../src/laps'
import { mustEqual } from '../src/measure'
import type { Run, Sample, Scenario } from '../src/scenario'
import {
  type EngineKind,
  dbos,
  eachEngine,
  earlierGoethe,
  goethe,
  goetheWithUndos,
  runsAtOnceMax,
  steps,
} from './engines'

const full = { warmUpMs: 3000, lapMs: 1000, laps: 5 }
const quick = { warmUpMs: 300, lapMs: 200, laps: 3 }

export const oneRun: Scenario = scenarioOf('run', 1, 0.75)
export const manyRuns: Scenario = scenarioOf('runs', runsAtOnceMax, 2.5)
export const oneRunWithUndos: Scenario = undoScenarioOf('undo', 1)
export const manyRunsWithUndos: Scenario = undoScenarioOf('undos', runsAtOnceMax)

function undoScenarioOf(name: string, callers: number): Scenario {
  return {
    name,
    title: `runs of five steps that each declare an undo, ${callers} at a time`,
    unit: 'runs/s',
    contestants: [goetheWithUndos, goethe].map((kind) => ({
      name: kind.name,
      run: (run) => measure(kind, callers, run),
    })),
    goals: [],
  }
}

function scenarioOf(name: string, callers: number, atLeast: number): Scenario {
  return {
    name,
    title: `runs of five steps, ${callers} at a time`,
    unit: 'runs/s',
    contestants: eachEngine((kind, run) => measure(kind, callers, run)),
    goals: [
      { ours: goethe.name, theirs: dbos.name, atLeast },
      { ours: goethe.name, theirs: earlierGoethe.name, atLeast: 0.9 },
    ],
  }
}

async function measure(kind: EngineKind, callers: number, run: Run): Promise<Sample[]> {
  const { scale, earlier } = run
  const { warmUpMs, lapMs, laps } = scale.isQuick ? quick : full
  const engine = await kind.open(await createDatabase(), earlier)
  let runs = 0
  const lap = (durationMs: number) =>
    callsOf(numbers(callers), durationMs, async () =>
      mustEqual('The result', await engine.run(`run-${runs++}`), steps),
    )
  await lap(warmUpMs)
  const samples = await alternateLaps(run, laps, async () => {
    const { count, perSecond } = await lap(lapMs)
    return { count, rate: perSecond }
  })
  mustEqual('Stored steps', await engine.countSteps(), runs * steps)
  await engine.close()
  return samples
}
