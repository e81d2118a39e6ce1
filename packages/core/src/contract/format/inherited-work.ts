/**
 * What a consumer has inherited from cursors with its name and other topics, as after a program has added a topic.
 *
 * A consumer of several topics stores its progress as spans of ids whose events have the same state. The inherited
 * finished events lie between the events of the added topics, so each would need a span. They are listed here instead.
 */
import { checkCursorTopics } from '../arguments/cursor-topics.js'
import { readsTopic } from '../arguments/position.js'
import type { RecordReader, RecordWriter } from './record.js'

export interface InheritedWork {
  /** The cursors from which the consumer has inherited, each with its session then. That grows with each takeover. */
  readonly sources: readonly { readonly topics: string; readonly session: number }[]
  /** The events to skip. An entry goes once the position has passed it. */
  readonly finished: readonly FinishedEvents[]
}

/** Marks a cursor that shares work with another one of its name, although it has inherited no progress. */
export const nothingInherited: InheritedWork = { sources: [], finished: [] }

/** Finished events of some topics. Topics have the names of cursor-topics.ts here. */
export interface FinishedEvents {
  readonly topics: string
  /** The entry says nothing about the events of these topics. */
  readonly except: readonly string[]
  /** In ascending order, and never empty. */
  readonly ranges: readonly FinishedRange[]
}

export interface FinishedRange {
  /** The first sequence if the entry has one topic, and otherwise the first id. */
  readonly from: bigint
  /** The last id. A topic that was deleted and created again repeats its sequences, but not its ids. */
  readonly toId: bigint
}

type EventTest = (event: { topic: string; id: bigint; sequence: number }) => boolean

/** Returns a function that tells whether an event is finished, or undefined if none is. */
export function finishedTest(inherited: InheritedWork | undefined): EventTest | undefined {
  const tests = (inherited?.finished ?? []).map(testOf)
  return tests.length === 0 ? undefined : (event) => tests.some((test) => test(event))
}

function testOf({ topics, except, ranges }: FinishedEvents): EventTest {
  const { selector } = checkCursorTopics(topics)
  const others = except.map((name) => checkCursorTopics(name).selector)
  return ({ topic, id, sequence }) => {
    let [low, high] = [0, ranges.length]
    while (low < high) {
      const middle = (low + high) >>> 1
      if (ranges[middle]!.toId < id) low = middle + 1
      else high = middle
    }
    const range = ranges[low]
    if (range === undefined || range.from > (selector.type === 'topic' ? sequence : id))
      return false
    return readsTopic(selector, topic) && !others.some((other) => readsTopic(other, topic))
  }
}

/** Drops the entries that have no event after this id. Returns the same object if there are none. */
export function inheritedAfter(inherited: InheritedWork, id: bigint): InheritedWork {
  const finished = inherited.finished.filter(({ ranges }) => ranges.at(-1)!.toId > id)
  return finished.length === inherited.finished.length ? inherited : { ...inherited, finished }
}

export function writeInheritedWork(
  writer: RecordWriter,
  { sources, finished }: InheritedWork,
): void {
  writer.number(sources.length)
  for (const { topics, session } of sources) writer.text(topics).number(session)
  writer.number(finished.length)
  for (const { topics, except, ranges } of finished) {
    writer.text(topics).number(except.length)
    for (const name of except) writer.text(name)
    writer.number(ranges.length)
    for (const { from, toId } of ranges) writer.id(from).id(toId)
  }
}

export function readInheritedWork(reader: RecordReader): InheritedWork {
  const list = <Item>(read: () => Item): Item[] => Array.from({ length: reader.number() }, read)
  return {
    sources: list(() => ({ topics: reader.text(), session: reader.number() })),
    finished: list(() => ({
      topics: reader.text(),
      except: list(() => reader.text()),
      ranges: list(() => ({ from: reader.id(), toId: reader.id() })),
    })),
  }
}
