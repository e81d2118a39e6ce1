import type { LogEvent } from '../../../../contract/api/log-event.js'
import { NumberMap } from '../../../../contract/consumer/number-map.js'
import { waitingPayloadBytesMax, waitingEventsMax } from '../tuning.js'
import { type Job, withoutPayload } from '../job.js'

/** The waiting jobs that have their events in memory. The group reads the events of the others again. */
export class KeptEvents {
  readonly #jobs = new NumberMap<Job>()
  #bytes = 0

  /** Gives the job its event, whether there is room or not. */
  keep(job: Job, event: LogEvent): void {
    job.event = event
    this.#jobs.set(job.task.sequence, job)
    this.#bytes += event.payload.length
  }

  /** Call it for a job that may wait for long. */
  dropIfFull(job: Job): void {
    if (this.#jobs.size > waitingEventsMax || this.#bytes > waitingPayloadBytesMax) this.drop(job)
  }

  /** The job waits no more, and takes its event along. */
  release({ task, event }: Job): void {
    if (event === undefined) return
    this.#jobs.delete(task.sequence)
    this.#bytes -= event.payload.length
  }

  drop(job: Job): void {
    this.release(job)
    job.event = undefined
    job.task = withoutPayload(job.task)
  }

  dropAll(isStale: (event: LogEvent) => boolean): void {
    for (const job of [...this.#jobs.values()]) if (isStale(job.event!)) this.drop(job)
  }
}
