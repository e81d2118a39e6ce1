/** `TOPIC/dead-letters` is a part of `TOPIC`, so a prefix does not select it as a topic of its own. matching.sql does the same. */

/** The end of the name of each default dead-letter topic. */
export const lettersEnd = '/dead-letters'

export function isLetterTopic(topic: string): boolean {
  return topic.endsWith(lettersEnd)
}

/** The topic of which a default dead-letter topic is a part. */
export function sourceOf(letterTopic: string): string {
  return letterTopic.slice(0, -lettersEnd.length)
}

/** A prefix selects a default dead-letter topic only if it is its whole name. */
export function prefixSelects(prefix: string, topic: string): boolean {
  return topic.startsWith(prefix) && (!isLetterTopic(topic) || topic === prefix)
}

/**
 * As the value of `deadLetters`, this limits a read to the letters of the topics that its prefix selects. A server passes it
 * for a caller who may read `jobs/*`, but not the letters of `jobs`.
 */
export const ownLetters = Symbol.for('goethe.ownLetters') as unknown as true

/** Whether a prefix selects a topic, or the topic of which it is a part. */
export function prefixCovers(prefix: string, topic: string): boolean {
  return (
    prefixSelects(prefix, topic) || (isLetterTopic(topic) && prefixCovers(prefix, sourceOf(topic)))
  )
}

export function reservedNameText(topic: string): string {
  return `An append cannot create topic '${topic}', because that name belongs to the dead letters of '${sourceOf(topic)}'; choose another name`
}
