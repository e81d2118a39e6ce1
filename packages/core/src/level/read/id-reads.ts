/**
 * Gives the contract's reads by time what they need from this engine to read by id. `time-lists.ts` adds the index of
 * the events whose times are out of order.
 */
import { beyondAllIds } from '../../contract/arguments/position.js'
import type { Clock } from '../../contract/clock.js'
import type { BlockRange } from '../../contract/format/block-range.js'
import type { IdReads } from '../../contract/time/time-source.js'
import type { ErasedTopics } from '../state/erased-topics.js'
import type { TopicStates } from '../state/topic-state.js'
import type { Store } from '../store/store.js'
import { checkIdUnit } from './id-units.js'
import type { Readers } from './readers.js'
import { firstKeptId } from '../state/first-kept-id.js'

interface IdReadsContext {
  readonly store: Store
  readonly states: TopicStates
  readonly readers: Readers
  readonly clock: Clock
  readonly intervalMs: number
  readonly erased: ErasedTopics
  readonly lastId: () => bigint
  readonly assertOpen: () => void
}

export function idReadsOf(context: IdReadsContext): IdReads<BlockRange> {
  const { store, states, readers, erased, clock, intervalMs, lastId, assertOpen } = context
  return {
    clock,
    intervalMs,
    lastId,
    assertOpen,
    read: (read) => readers.readChecked(read),
    seek: (topic, seek) => readers.positions.seek(topic, seek),
    checkUnit: (id) => checkIdUnit(store, id),
    confirm: () => store.confirm(),
    async firstId(topic) {
      // A read can see a trim before the store reports it.
      if (store.isDeleting) await store.written()
      const state = await states.load(topic)
      return state.record === undefined ? beyondAllIds : firstKeptId(state)
    },
    watchErasures(topics) {
      const filter = topics.type === 'topic' ? topics.topic : topics.matches
      let { count } = erased
      return () => {
        if (erased.hasSince(count, filter)) return true
        count = erased.count
        return false
      }
    },
  }
}
