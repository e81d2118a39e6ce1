/**
 * The *place* of a folded state: how far it has read, and what shows that the log still has its events. A program gets
 * it as the text `position`, which it stores with a snapshot.
 */
import { pointOfText } from '../arguments/history-point.js'
import { describeValue } from '../arguments/names.js'
import { ArgumentError } from '../errors.js'
import { contentHash } from '../format/content-hash.js'
import { bytesOfText } from '../text/utf8.js'
import type { Version } from './version.js'

/** Ids are 0n where there is no such event. */
export interface FoldPlace {
  count: number
  lastId: bigint
  /** The state has all events up to this id, which may be after the last one that matches. */
  throughId: bigint
  /** The last event of the topic that decisions append to. */
  ownId: bigint
  /**
   * The *head* is the state's first events, up to the first one of each of their topics. Events go only from the start
   * of a topic, so a log that still has the head has all events of the state.
   */
  headCount: number
  headId: bigint
  /** Some topics of the head, if the query has several. An event of any other topic extends the head. */
  headTopics: readonly string[] | undefined
  /** The log's version of removals for which the state is right, if it is known. */
  version: Version | undefined
}

export function firstPlace(): FoldPlace {
  return {
    count: 0,
    lastId: 0n,
    throughId: 0n,
    ownId: 0n,
    headCount: 0,
    headId: 0n,
    headTopics: undefined,
    version: undefined,
  }
}

/** The text that a program stores. Its checksum also covers the query. */
export function positionOf(place: FoldPlace, query: string): string {
  const { lastId, throughId, ownId, headId, count, headCount, version } = place
  const fields = [
    lastId,
    throughId,
    ownId,
    headId,
    count,
    headCount,
    version?.point,
    version?.removals,
  ]
  return withChecksum(fields.join('_'), query)
}

/** Throws ArgumentError unless `positionOf` has made the text for this query. */
export function placeOf(position: unknown, query: string): FoldPlace {
  const text = typeof position === 'string' ? position.slice(0, position.lastIndexOf('_')) : ''
  if (withChecksum(text, query) !== position) {
    throw new ArgumentError(
      "'snapshot.position' must come from a result with the same topic, 'in', 'match' and 'until'; " +
        `got ${describeValue(position)}`,
    )
  }
  const [lastId, throughId, ownId, headId, count, headCount, point = '', removals = ''] =
    text.split('_')
  return {
    count: Number(count),
    lastId: BigInt(lastId!),
    throughId: BigInt(throughId!),
    ownId: BigInt(ownId!),
    headCount: Number(headCount),
    headId: BigInt(headId!),
    headTopics: undefined,
    version: pointOfText(point) && { point, removals },
  }
}

function withChecksum(text: string, query: string): string {
  return `${text}_${contentHash(bytesOfText(text + query)).toString(16)}`
}
