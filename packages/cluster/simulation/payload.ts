/** What members replicate: one append of one event, one commit of a cursor, or a batch. */
export type Payload = AppendPayload | CursorPayload | BatchPayload

/** A write of a real log, which only that log understands. */
export interface BatchPayload {
  readonly type: 'batch'
  readonly attempt: number
  readonly operations: Uint8Array
}

export interface AppendPayload {
  readonly type: 'append'
  /** Unique for each attempt, so that a refused attempt differs from its repetition. */
  readonly attempt: number
  readonly producer: number
  readonly producerSequence: number
  readonly id: number
  readonly topic: number
  readonly topicSequence: number
  /** The append has the condition that no event in the log has this number yet. */
  readonly number: number
}

export interface CursorPayload {
  readonly type: 'cursor'
  readonly attempt: number
  readonly consumer: number
  readonly topic: number
  /** The last event of the topic that the consumer has handled, by its sequence. */
  readonly topicSequence: number
}

/** A write that a client asks for. */
export type WriteRequest =
  | Omit<AppendPayload, 'id' | 'topicSequence'>
  | CursorPayload
  | BatchPayload
