import type { Durability } from '../durability'
import { measureRate, mustEqual } from '../measure'
import { batchSize, payloadBatches } from '../payloads'
import type { Contestant, Goal, Run, Sample, Scenario } from '../scenario'
import type { BatchStore, OpenStore } from '../stores/store'

const warmUpEvents = 100_000

/** Appends batches of 1,000 events, one after the other. */
export function appendScenario(durability: Durability, sizeBytes: number): Scenario {
  const small = sizeBytes === 100
  const events = small ? 1_000_000 : 250_000

  const contestant = (
    name: string,
    open: () => Promise<OpenStore<BatchStore>>,
    options: { once?: boolean; events?: number } = {},
  ): Contestant => ({
    name,
    ...options,
    run: async (run) => measure(await open(), run, durability, sizeBytes, options.events ?? events),
  })

  const slow = { once: true, events: events / 5 }
  return {
    name: `append-${durability}${small ? '' : '-1k'}`,
    title: `append in batches of 1,000, ${durability}, ${small ? '100-byte' : '1 KiB'} events`,
    unit: 'events/s',
    extra: !small,
    contestants: [
      contestant('Goethe', async () => (await import('../stores/goethe')).openGoetheBatches),
      contestant('classic-level', async () => (await import('../stores/raw-level')).openRawBatches),
      contestant(
        'better-sqlite3',
        async () => (await import('../stores/better-sqlite3')).openBetterSqlite3,
      ),
      contestant('lmdb', async () => (await import('../stores/lmdb')).openLmdb),
      contestant('lmdb, synchronous', async () => (await import('../stores/lmdb')).openLmdbSync),
      ...(durability === 'os'
        ? [
            contestant(
              'hypercore',
              async () => (await import('../stores/hypercore')).openHypercore,
              slow,
            ),
          ]
        : []),
      contestant('plain file', async () => (await import('../stores/plain-file')).openPlainFile),
      contestant(
        'plain file, each batch',
        async () => (await import('../stores/plain-file')).openPlainFileForEach,
      ),
    ],
    goals: goalsFor(durability, small),
  }
}

function goalsFor(durability: Durability, small: boolean): Goal[] {
  const goal = (theirs: string | string[], atLeast: number): Goal => ({
    ours: 'Goethe',
    theirs,
    atLeast,
  })
  const peers = ['classic-level', 'better-sqlite3', 'lmdb', 'lmdb, synchronous']
  if (durability === 'fsync')
    return [goal(peers, small ? 1.5 : 1.3), goal('plain file', small ? 0.6 : 0.7)]
  if (!small) return [goal(peers, 1.2)]
  return [
    goal('classic-level', 2.5),
    goal('better-sqlite3', 1.5),
    goal('lmdb', 1),
    goal('lmdb, synchronous', 1.2),
  ]
}

async function measure(
  open: OpenStore<BatchStore>,
  { directory, scale, verify }: Run,
  durability: Durability,
  sizeBytes: number,
  fullEvents: number,
): Promise<Sample> {
  const store = await open(directory, durability)
  return measureBatches(store, payloadBatches(sizeBytes), scale.events(fullEvents), verify)
}

/** Appends the batches in turn until they are this many events, after a warm-up. */
export async function measureBatches<Event>(
  store: BatchStore<Event>,
  batches: readonly Event[][],
  events: number,
  verify: boolean,
): Promise<Sample> {
  await appendAll(store, batches, warmUpEvents)
  const sample = await measureRate(events, () => appendAll(store, batches, events))
  if (verify) mustEqual('Events in the store', await store.count(), warmUpEvents + events)
  await store.close()
  return sample
}

async function appendAll<Event>(
  store: BatchStore<Event>,
  batches: readonly Event[][],
  events: number,
) {
  for (let index = 0; index < events / batchSize; index++) {
    await store.append(batches[index % batches.length]!)
  }
  await store.flush?.()
}
