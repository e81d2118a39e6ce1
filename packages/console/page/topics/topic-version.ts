import type { TopicDescription } from '../server/answers.js'

/** A text that changes with each append, trim and deletion, and when a redaction removes payloads. */
export function versionOf(description: TopicDescription | null | undefined): string | undefined {
  return description
    ? `${description.last.id} ${description.count} ${description.bytes}`
    : undefined
}
