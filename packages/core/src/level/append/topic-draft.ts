/**
 * What the planner of a commit builds for each topic. A part is the share of an append that goes to one topic. The
 * planner collects accepted parts in a group, and then assigns the ids of the whole group, topic by topic.
 */
import type { AppendPart } from '../../contract/append/append-part.js'
import type { EventAttributes } from '../../contract/api/event-attributes.js'
import { TimeIndexDraft } from './time-index-draft.js'
import type { TopicState } from '../state/topic-state.js'

/** An accepted part with its ids and sequences; for a repetition, those of the first time. */
export interface AcceptedPart {
  part: AppendPart
  firstId: bigint
  firstSequence: number
  count: number
  repeated: boolean
}

/** A block that can take more events. */
export interface OpenBlock {
  draft: TopicDraft
  firstId: bigint
  firstSequence: number
  payloads: Uint8Array[]
  /** As in a part; defined once any event of the block has attributes. */
  attributes: (EventAttributes | undefined)[] | undefined
  /** Bytes of the header and the payloads. */
  sizeBytes: number
  /** Bytes of the payloads alone. */
  payloadBytes: number
  /** About how many bytes the attributes take. */
  attributesBytes: number
  intervalStart: bigint
  /** Number of events that fit before the index interval ends. */
  room: number
}

/** The end of a topic. */
export interface TopicHead {
  /** Whether it has a record. */
  exists: boolean
  lastId: bigint
  lastSequence: number
  /** Payload bytes of all events ever appended. */
  bytes: number
}

/** The changes of a planned commit to one topic. */
export class TopicDraft {
  readonly state: TopicState
  /** Whether the topic has a record before this commit. */
  readonly exists: boolean
  readonly index: TimeIndexDraft
  /** The topic's parts in the current group. They have no ids yet. */
  grouped: AcceptedPart[] = []
  /** The index of this topic among those of the group. It is valid only while `grouped` has parts. */
  groupIndex = 0
  /** Sequence of the last event after all accepted parts. */
  plannedSequence: number
  lastId: bigint
  lastSequence: number
  bytes: number
  block: OpenBlock | undefined

  /**
   * Starts at the end of the topic after the commits in flight, or at its stored end if there are
   * none.
   */
  constructor(state: TopicState, inFlight: TopicHead | undefined) {
    this.state = state
    this.exists = inFlight?.exists ?? state.record !== undefined
    const { lastId, lastSequence, bytes } = inFlight ?? state
    this.plannedSequence = lastSequence
    this.lastId = lastId
    this.lastSequence = lastSequence
    this.bytes = bytes
    this.index = new TimeIndexDraft(state, bytes)
  }

  /** The end of the topic after this commit. */
  get head(): TopicHead {
    const { lastId, lastSequence, bytes } = this
    return { exists: true, lastId, lastSequence, bytes }
  }
}
