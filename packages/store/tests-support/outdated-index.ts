import { join } from 'node:path'
import { vi } from 'vitest'
import { BlockPostings } from '../src/event-index/block-postings.js'
import { edgeLabel, topicLabel } from '../src/event-index/label-hashes.js'
import { allBlocks, field, unknownEvents } from '../src/format/posting.js'
import { readState, writeState } from '../src/format/store-state.js'

/** Runs work that fills and closes a directory, and leaves the event index in the form of release 0.13. */
export async function withOutdatedIndex(path: string, fill: () => Promise<void>): Promise<void> {
  const derive = Reflect.get(BlockPostings.prototype, 'derive')
  {
    using _ = vi.spyOn(BlockPostings.prototype, 'derive').mockImplementation(function (
      this: BlockPostings,
      value,
      location,
      add,
    ) {
      derive.call(this, value, location, (posting) => {
        const [label, topic] = [posting[field.label]!, posting[field.topic]!]
        if (topic === 0 || label === edgeLabel(topic)) return
        const earlier = posting.slice()
        if (label === allBlocks || label === topicLabel(topic))
          earlier.set([unknownEvents, 0], field.event)
        add(earlier)
      })
    })
    await fill()
  }
  const folder = join(path, 'segments')
  const state = (await readState(folder))!
  const { group, runs } = state.events!
  await writeState(folder, { ...state, events: { group, prefix: '!events!', runs } })
}
