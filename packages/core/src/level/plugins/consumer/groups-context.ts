/** Connects the groups of workers with the plain log. */
import { elapsedMsOf } from '../../../contract/clock.js'
import { damageBefore } from '../../../contract/read/damage-before.js'
import { placeCursor } from '../../cursor/cursor-placement.js'
import type { PlainLog } from '../../plain-log.js'
import type { DueTimer } from '../schedule/due-timer.js'
import type { GroupsContext } from './consumer-groups.js'
import { inheritProgress } from './position/inheritance.js'
import { SharedLimits } from './shared-limits/shared-limits.js'

export function createGroupsContext(log: PlainLog, dueTimer: DueTimer): GroupsContext {
  const { cursorContext, emitter } = log
  const { store, states, clock, lastId } = log.state
  const { access, committer, cursors } = log.writing
  const { readers } = log.reading
  const time = { clock, elapsedMs: elapsedMsOf(clock) }
  return {
    ...time,
    limits: new SharedLimits({ ...time, store, committer, onlyReads: () => access.onlyReads }),
    cursors,
    lastId,
    follow: (topics, from, match, onCaughtUp) => {
      const options = { follow: true, skipsTrimmed: true, match, onCaughtUp }
      return readers.readFrom(topics, () => Promise.resolve(from), options)
    },
    hasAfter: async (topics, id, match) =>
      (await readers.nextId(topics, id + 1n, match)) !== undefined,
    confirm: () => store.confirm().then(() => dueTimer.settle()),
    readFrom: (topic, id) => readers.read(topic, { from: id, skipTrimmed: true }),
    damageBefore: (event) => damageBefore(readers, event),
    isTrimmed: ({ topic, id }) => id <= (states.peek(topic)?.trimmed.id ?? 0n),
    readOne: (topic, id) => readers.positions.readOne(topic, id),
    placeCursor: (topics, consumer, position, placement) =>
      placeCursor(cursorContext, topics, consumer, position, placement),
    inherit: (workers, heir) => inheritProgress(cursorContext, workers, heir),
    onFull: (full) => emitter.emit('consumerFull', full),
    onNarrowed: (narrowed) => emitter.emit('consumerNarrowed', narrowed),
    onDeadLetter: (dead) => emitter.emit('deadLetter', dead),
  }
}
