/** Where a dead letter comes from. The log stores it in the metadata of the event, as `deadLetter`. */
export interface DeadLetterOrigin {
  /** The topic, the id in decimal digits, and the sequence of the event that failed. */
  readonly topic: string
  readonly id: string
  readonly sequence: number
  /** The time of that event in ISO 8601. Missing if it is the time of its id. */
  readonly time?: string | undefined
  /** The consumer that failed on the event. */
  readonly consumer: string
  readonly attempts: number
  /** Only for a consumer of several topics: the name that stands for them; see `CursorApi.topic`. */
  readonly consumerTopics?: string | undefined
  /** True for a dead letter in the `TOPIC/dead-letters` of its event, which lasts as a part of that topic. Missing from release 0.14, and if a consumer of several topics has the option `deadLetter`. */
  readonly isDefault?: true | undefined
  /** Why the last attempt failed. Missing if the program gave no reason. */
  readonly error?: string | undefined
  /** The stack of that error, up to 4,000 characters. Missing if it had none. */
  readonly stack?: string | undefined
  /** The previous value of `metadata.deadLetter`, if the event had one. */
  readonly before?: unknown
}

/** `metadata.occurrence` of an event that a recurring schedule has appended. The times are ISO 8601, in UTC. */
export interface Occurrence {
  /** The key of the schedule. */
  readonly key: string
  /** The time for which this occurrence was scheduled. */
  readonly at: string
  /** After a pause, the event stands for all occurrences from `at` to this one. Otherwise it equals `at`. */
  readonly lastAt: string
}
