/** The removals that the suite measures. */
import type { TrailStore } from './trail-store'
import { type Trail, erasedPerson, eventsPerTopic, personOf } from './trail'

export interface Row {
  name: string
  title: string
  remove(store: TrailStore, trail: Trail): Promise<unknown>
  /** Returns a test of whether the event with a number must still have its content. */
  keeps(trail: Trail): (number: number) => boolean
  /** Text that no file may have afterwards. */
  erases?: string
}

const newerHalf =
  ({ events }: Trail) =>
  (number: number) =>
    number >= events / 2
const middleMs = (trail: Trail): number => trail.msOf(trail.events / 2)
const aTenth = ({ topics }: Trail): readonly string[] =>
  topics.slice(0, Math.floor(topics.length / 10))

function otherTopics(trail: Trail): (number: number) => boolean {
  const deleted = new Set(aTenth(trail))
  return (number) => !deleted.has(trail.topicOf(number))
}

export const rows: readonly Row[] = [
  {
    name: 'erase',
    title: 'erase one person, 1 % of the events',
    remove: (store) => store.erase(erasedPerson),
    keeps: () => (number) => personOf(number) !== erasedPerson,
    erases: `<${erasedPerson}>`,
  },
  {
    name: 'expire-one',
    title: 'retention expires one event of each topic',
    remove: (store) => store.retain(eventsPerTopic - 1),
    keeps:
      ({ topics }) =>
      (number) =>
        number >= topics.length,
  },
  {
    name: 'expire-half',
    title: 'retention expires half of each topic',
    remove: (store) => store.retain(eventsPerTopic / 2),
    keeps: newerHalf,
  },
  {
    name: 'delete',
    title: 'delete a tenth of the topics, one call after the other',
    async remove(store, trail) {
      for (const topic of aTenth(trail)) await store.delete([topic])
      await store.finishErasure()
    },
    keeps: otherTopics,
  },
  {
    name: 'trim',
    title: 'trim each topic by half, one call after the other',
    async remove(store, trail) {
      for (const topic of trail.topics) await store.trim([topic], middleMs(trail))
    },
    keeps: newerHalf,
  },
]

/** The same work as in two of the rows, with all calls in flight. */
export const concurrentRows: readonly Row[] = [
  {
    name: 'delete-concurrent',
    title: 'delete a tenth of the topics, all calls at once',
    remove: (store, trail) => store.delete(aTenth(trail)).then(() => store.finishErasure()),
    keeps: otherTopics,
  },
  {
    name: 'trim-concurrent',
    title: 'trim each topic by half, all calls at once',
    remove: (store, trail) => store.trim(trail.topics, middleMs(trail)),
    keeps: newerHalf,
  },
]
