/** The four processes, and what counts as their progress. */
import type { ChildProcess } from 'node:child_process'
import { Processes } from '../processes.js'
import { ofType } from '../reports.js'
import type { Message } from './reports.js'
import type { Job } from './worker.js'

export const processCount = 4

export class Workers extends Processes<Job, Message> {
  /** Waits until each process but the paused one has written and read again, and the consumer has gone on. */
  async progress(paused?: ChildProcess): Promise<void> {
    await this.until('all processes go on', (_, recent) => {
      const hasGoneOn = ({ pid }: ChildProcess): boolean => {
        const own = recent.filter((report) => report.pid === pid)
        return ofType(own, 'wrote').length > 3 && ofType(own, 'read').length > 0
      }
      const awake = this.running.filter((worker) => worker !== paused)
      return awake.every(hasGoneOn) && ofType(recent, 'acked').length > 0
    })
  }
}
