import type { Retention } from '../api/topic-api.js'

/** What the command line and the console say before they store a retention, because it can stop a running service. */
export function retentionNotice({ count, bytes }: Retention): string {
  const workflows = (count ?? bytes) === undefined ? '' : ', and workflows refuse to watch it'
  return (
    `While the topic has this retention, decide and fold with a match on it reject${workflows}, ` +
    'unless they pass skipTrimmed. If that stops a service, lift the retention, and it works again.'
  )
}
