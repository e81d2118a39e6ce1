import type { TopicDescription } from '../server/answers.js'

export interface TopicActionsProps {
  readonly topic: string
  readonly description: TopicDescription | undefined
  readonly onChange: () => void
}

export interface ActionDialogProps extends TopicActionsProps {
  readonly onClose: () => void
}
