/** Appends and commits of a cursor, one call at a time, after V8 has optimized them. */
import type { Durability } from '../durability'
import { lapsInRound, measureLaps } from '../laps'
import { mustEqual } from '../measure'
import { batchSize, payloadBatches } from '../payloads'
import type { Goal, Run, Sample, Scenario } from '../scenario'
import type { PlainStore } from '../stores/plain-stores'
import { inMemory, onDisk, openPlain, plainContestants, timeOf } from './plain-calls'

const warmUpCalls = 10_000

export const plainWriteScenarios: Scenario[] = [
  warmAppends('os', [
    { ours: 'Goethe on classic-level', theirs: 'classic-level', atLeast: 0.45 },
    { ours: 'Goethe on memory-level', theirs: 'memory-level', atLeast: 0.12 },
  ]),
  warmAppends('fsync', [{ ours: 'Goethe', theirs: 'classic-level', atLeast: 0.85 }]),
  {
    name: 'cursor-loop',
    title: 'read with a cursor and commit each event, fsync',
    unit: 'events/s',
    extra: true,
    contestants: plainContestants(onDisk, async (name, run) =>
      measureCursor(await openPlain(name, run.directory, 'fsync', run.earlier), run),
    ),
    goals: [{ ours: 'Goethe', theirs: 'classic-level', atLeast: 0.8 }],
  },
]

function warmAppends(durability: Durability, goals: Goal[]): Scenario {
  return {
    name: `warm-appends-${durability}`,
    title: `one append at a time after a warm-up, ${durability}, 100-byte events`,
    unit: 'events/s',
    extra: true,
    contestants: plainContestants(
      durability === 'os' ? [...onDisk, ...inMemory] : onDisk,
      async (name, run) =>
        measureAppends(await openPlain(name, run.directory, durability, run.earlier), run),
    ),
    goals,
  }
}

async function measureAppends(store: PlainStore, run: Run): Promise<Sample[]> {
  const payloads = payloadBatches(100).flat()
  let count = 0
  const append = async (calls: number): Promise<void> => {
    for (const end = count + calls; count < end; count++)
      await store.append(timeOf(count), [payloads[count % payloads.length]!])
  }
  await append(run.scale.events(warmUpCalls))
  const samples = await measureLaps(run, 1000, () => append(1000))
  mustEqual('Events in the store', (await store.read(timeOf(0), count + 1, false)).length, count)
  await store.close()
  return samples
}

async function measureCursor(store: PlainStore, run: Run): Promise<Sample[]> {
  const [warmUp, inLap] = [run.scale.events(warmUpCalls), 500]
  const batch = payloadBatches(100)[0]!
  for (let count = 0; count < warmUp + lapsInRound * inLap; count += batchSize)
    await store.append(timeOf(count), batch)
  await store.consume(warmUp)
  const samples = await measureLaps(run, inLap, async () => {
    mustEqual('Events of the cursor', await store.consume(inLap), inLap)
  })
  mustEqual('Events left', await store.consume(1), 0)
  await store.close()
  return samples
}
