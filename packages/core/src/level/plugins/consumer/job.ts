import { LogEvent } from '../../../contract/api/log-event.js'
import type { Task, TaskTest } from './progress/progress.js'

/** An event on its way to its next delivery. It waits in one queue at a time. */
export interface Job {
  task: Task
  /** The number of the next delivery. */
  attempt: number
  /** True if its previous attempt may have ended with a crash of the worker. */
  isSuspect: boolean
  /** When a retry is due, in monotonic time. Undefined for a new event. */
  dueMs: number | undefined
  /** Its sort key among the new events, or among the retries. A retry gets it when it becomes due. */
  rank: number | undefined
  /** Its value of `limitEach` when the group last saw the event. */
  key: string | undefined
  /** Undefined if the group must read the event again. */
  event: LogEvent | undefined
}

/** A job whose event is in memory. */
export interface NextDelivery extends Job {
  event: LogEvent
}

/** The job of an event that no program has received, or whose attempt a restart has interrupted. */
export function newJob(task: Task, attempt = 1): Job {
  return {
    task,
    attempt,
    isSuspect: false,
    dueMs: undefined,
    rank: task.sequence,
    key: undefined,
    event: undefined,
  }
}

/** The job of an event that has failed, was postponed, or is a replayed dead letter. */
export function retryJob(task: Task, attempt: number, dueMs: number, key?: string): Job {
  return {
    task: withoutPayload(task),
    attempt,
    isSuspect: false,
    dueMs,
    rank: undefined,
    key,
    event: undefined,
  }
}

/** A job that nobody has begun, or whose worker has stopped, keeps its rank in the queue. */
export function returnedJob(job: Job, attempt = job.attempt): Job {
  const { task, isSuspect, dueMs, rank, key } = job
  return { task: withoutPayload(task), attempt, isSuspect, dueMs, rank, key, event: undefined }
}

/** Makes a delayed job due if `isOver` selects it, and returns whether it does. */
export function endDelay(job: Job, isOver: TaskTest, nowMs: number): boolean {
  if ((job.dueMs ?? 0) <= nowMs || !isOver(job.task)) return false
  job.dueMs = nowMs
  return true
}

/** A task may be the event itself. Many jobs may wait, so they must not keep their payloads in memory. */
export function withoutPayload(task: Task): Task {
  const { topic, id, sequence } = task
  return task instanceof LogEvent ? { topic, id, sequence } : task
}
