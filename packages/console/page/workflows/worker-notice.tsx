import type { JSX } from 'preact'
import { ConsumerLink } from '../consumers/consumer-link.js'
import { useAnswer } from '../parts/use-answer.js'
import { type ConsumerWork, workPath } from '../server/consumer-work.js'
import { maySeeCursors } from '../server/rights.js'

const refreshMs = 5000

/** Why no run of a journal can go on. */
export type Standstill = 'is paused' | 'has no running worker'

/** It needs the right to see the journal's consumers. */
export function useStandstill(topic: string): Standstill | undefined {
  const cursor = { topic, consumer: 'executor' }
  const path = maySeeCursors(topic) ? workPath(cursor, 0) : undefined
  const { result } = useAnswer<ConsumerWork>(path, { everyMs: refreshMs })
  if (result?.paused) return 'is paused'
  return result?.instances === 0 ? 'has no running worker' : undefined
}

export function WorkerNotice({
  topic,
  reason,
}: {
  topic: string
  reason: Standstill
}): JSX.Element {
  return (
    <p class="notice" role="status">
      No run can go on, because <ConsumerLink cursor={{ topic, consumer: 'executor' }} /> {reason}.
    </p>
  )
}
