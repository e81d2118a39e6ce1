import { escapeTopic } from '@goethe/core'

/** The escapes that `escapeTopic` writes. */
const escapes = /%(25|2A|3A|[01][0-9A-F]|7F)/gi

/** Returns the topic that holds a stream. Emmett's names often have colons, which topics cannot. */
export function topicOf(streamName: string): string {
  return escapeTopic(streamName)
}

/** Returns the name of the stream that a topic holds. */
export function streamOf(topic: string): string {
  if (!topic.includes('%')) return topic
  return topic.replaceAll(escapes, (_, code: string) =>
    String.fromCharCode(Number.parseInt(code, 16)),
  )
}
