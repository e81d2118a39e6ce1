/** A process that executes runs, and reports each step. */
import { endWithParent } from '../processes.js'
import { reportOwnership, writeReport } from '../reports.js'
import { orders } from './orders.js'
import { type Target, open } from './ways.js'

export interface Message {
  readonly type: 'step' | 'owner'
}

/** Short, so that the runs of a killed process soon go to another one. */
const ackTimeoutMs = 3000

export async function work(target: Target): Promise<void> {
  endWithParent()
  const log = await open(target)
  if ('isOwner' in log) reportOwnership(log)
  await orders(log, () => writeReport({ type: 'step' })).work({ ackTimeoutMs })
}
