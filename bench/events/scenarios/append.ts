import type { NewEvent } from '@goethe/core'
import type { Durability } from '../../src/durability'
import { payloadBatches } from '../../src/payloads'
import type { Contestant, Run, Scenario } from '../../src/scenario'
import { measureBatches } from '../../src/scenarios/append'
import type { OpenedLog } from '../../src/stores/goethe'
import { taggedTopic } from '../data-sets'
import { plain, plainAmongTagged, plainGoals, tagged } from '../plain-events'
import { taggedBatches } from '../tagged-events'

const events = 1_000_000

/**
 * Appends batches of 1,000 events, one after the other. The events are plain, or have a type and two tags. Plain
 * events are also measured in a log that has tagged events in another topic.
 */
export function appendScenario(durability: Durability): Scenario {
  const open = async ({ directory }: Run) => {
    const { openLog } = await import('../../src/stores/goethe')
    return openLog(directory, durability)
  }
  const openWithTags = async (run: Run) => {
    const opened = await open(run)
    for (const batch of taggedBatches()) await opened.log.append(taggedTopic, batch)
    return opened
  }
  return {
    name: `append-${durability}`,
    title: `append in batches of 1,000, ${durability}, 100-byte events`,
    unit: 'events/s',
    contestants: [
      contestant(plain, open, () => payloadBatches(100)),
      contestant(plainAmongTagged, openWithTags, () => payloadBatches(100)),
      contestant(tagged, open, taggedBatches),
    ],
    goals: plainGoals,
  }
}

function contestant<Event extends Buffer | NewEvent>(
  name: string,
  open: (run: Run) => Promise<OpenedLog>,
  batches: () => Event[][],
): Contestant {
  return {
    name,
    async run(run) {
      const { batchStore } = await import('../../src/stores/goethe')
      const store = batchStore<Event>(await open(run))
      return measureBatches(store, batches(), run.scale.events(events), run.verify)
    },
  }
}
