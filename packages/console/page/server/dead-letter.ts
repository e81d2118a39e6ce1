import type { Cursor, DeadLetterOrigin, StoredEvent } from './answers.js'

/** The cursor that notes which dead letters were retried or discarded. It has no workers. */
export const replayConsumer = 'dead-letter-replay'

/** Where a dead letter comes from, and why it has failed; undefined for other events. */
export function originOf({ metadata }: StoredEvent): DeadLetterOrigin | undefined {
  const origin = metadata?.['deadLetter'] as Partial<DeadLetterOrigin> | null | undefined
  return typeof origin?.consumer === 'string' ? (origin as DeadLetterOrigin) : undefined
}

/** The consumer that has given the event up. */
export function consumerOf({
  topic,
  consumer,
  consumerTopics,
}: DeadLetterOrigin): Pick<Cursor, 'topic' | 'consumer'> {
  return { topic: consumerTopics ?? topic, consumer }
}
