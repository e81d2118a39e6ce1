/** The plugin for scheduled events. It stores them with an append, lists them, and appends them when they are due. */
import type { TopicSelector } from '../../../contract/api/read-api.js'
import type { RunOutcome, ScheduledOptions } from '../../../contract/api/schedule-api.js'
import type { WaitingEvent } from '../../../contract/api/waiting-event.js'
import { wholeScheduledList } from '../../../contract/read/whole-lists.js'
import { checkRunScheduled } from '../../../contract/schedule/scheduled-check.js'
import type { Plugin } from '../../log-lifecycle.js'
import type { CheckedOptions } from '../../options.js'
import type { PlainLog } from '../../plain-log.js'
import { ConditionIndex } from './condition-index.js'
import { DueTimer } from './due-timer.js'
import { ScheduleWriter } from './schedule-writer.js'
import { listWaiting } from './waiting-list.js'

export class Schedule implements Plugin {
  readonly conditions: ConditionIndex
  readonly timer: DueTimer
  readonly #log: PlainLog

  constructor(log: PlainLog, { scheduleClock: time, holdScheduled }: CheckedOptions) {
    const { store, format, states, clock, lastId } = log.state
    const { access, committer } = log.writing
    this.#log = log
    this.conditions = new ConditionIndex(store, committer)
    this.timer = new DueTimer({
      store,
      states,
      committer,
      clock,
      time,
      paused: holdScheduled,
      lastId,
      findConflict: (conflict) => log.reading.readers.firstConflict(conflict),
      isWritable: () => access.refusal() === undefined,
      isRestored: () => access.isRestoredAt(lastId()),
      onError: log.emitter.reportError,
    })
    const { timer, conditions } = this
    const writer = new ScheduleWriter({ store, format, time, timer, conditions, lastId })
    log.hooks.scheduling.add((work) =>
      Object.assign(work, writer.work(work.parts, work.bytes, work.signal)),
    )
  }

  start(): void {
    if (this.#log.state.format.has('schedules')) this.timer.start()
  }

  stop(): Promise<void> {
    return this.timer.close()
  }

  list(topics: TopicSelector, options?: ScheduledOptions): Promise<WaitingEvent[]> {
    const { owner, state, writing } = this.#log
    return wholeScheduledList(owner, topics, options, (page) => {
      writing.access.assertOpen()
      return listWaiting(state.store, topics, page)
    })
  }

  async runNow(topic: string, position: string): Promise<RunOutcome> {
    checkRunScheduled(topic, position)
    this.#log.writing.access.assertWritable()
    return this.timer.runNow(position)
  }

  async appendDue(): Promise<void> {
    this.#log.writing.access.assertWritable()
    this.#log.lifecycle.start()
    await this.timer.appendDue()
  }
}
