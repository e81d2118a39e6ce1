import type { TopicDescription } from '../server/answers.js'

export interface TopicDialogProps {
  readonly topic: string
  /** Undefined if the topic does not exist, or the user may not read it. */
  readonly description: TopicDescription | undefined
  readonly onClose: () => void
}
