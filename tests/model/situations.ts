/** Counts the rare meetings that the seeds must reach. A check proves nothing about a situation that never occurs. */
import type { EventEmitter } from 'node:events'

/** The model sees these in the batches of a store, so only a way with an embedded log counts them. */
const ofWrites = [
  'a step trims several topics',
  'a step deletes a topic beside another removal',
  'a step redacts several blocks',
  'a step redacts several topics',
  'a merge comes between the steps of a burst',
] as const

const ofCalls = [
  'two trims of one topic overlap',
  'a trim and a deletion of one topic overlap',
  'retention trims several topics',
  'a redaction takes several steps',
  'a redaction of a crowd reaches a dead letter',
  'a hold stops a trim that has begun',
  'a fault interrupts a burst',
  'a deletion with lastId succeeds',
  'a deletion with lastId meets a new event',
  'a deletion with ifUnused succeeds',
  'a deletion with ifUnused meets a hold',
  'a deletion with ifUnused meets a scheduled event',
  'a fault meets a backfill',
  'a batch skips some of its events',
  'a fault meets a batch with keys',
  'a read rejects because a trim overtakes it',
  'a period has another order than the log',
  'a trim by time leaves old events behind a younger one',
] as const

export const situations = [...ofWrites, ...ofCalls]

export type Situation = (typeof situations)[number]

interface Written {
  readonly type: 'put' | 'del'
  readonly key: Uint8Array
}

export class Situations {
  readonly counts: Partial<Record<Situation, number>> = {}
  /** The writes that have redacted blocks so far. */
  redactionSteps = 0
  burstsInFlight = 0

  note(situation: Situation, occurs = true): void {
    if (occurs) this.counts[situation] = (this.counts[situation] ?? 0) + 1
  }

  /** Sees the batches of a store. It adds no listener, because that would turn off a fast path of the directory store. */
  watch<Level extends Pick<EventEmitter, 'emit'>>(level: Level): Level {
    const emit = level.emit.bind(level)
    level.emit = (name: string | symbol, ...facts: unknown[]): boolean => {
      if (name === 'write') this.#noteWrite(facts[0] as Written[])
      return emit(name, ...facts)
    }
    return level
  }

  #noteWrite(operations: readonly Written[]): void {
    const count = (prefix: string, type?: Written['type']): number =>
      operations.filter(
        (one) => (type ?? one.type) === one.type && Buffer.from(one.key).indexOf(prefix) === 0,
      ).length
    const [topics, redacted] = [count('!topics!'), count('!meta!redacted:', 'put')]
    const removesBlocks = count('!events!', 'del') > 0
    if (redacted > 0) this.redactionSteps++
    this.note('a step trims several topics', removesBlocks && topics > 1)
    this.note(
      'a step deletes a topic beside another removal',
      topics > 1 && count('!topics!', 'del') > 0,
    )
    this.note('a step redacts several blocks', redacted > 1)
    this.note('a step redacts several topics', redacted > 1 && topics > 1)
    this.note(
      'a merge comes between the steps of a burst',
      this.burstsInFlight > 0 && removesBlocks && topics === 0 && count('!events!', 'put') > 0,
    )
  }
}
