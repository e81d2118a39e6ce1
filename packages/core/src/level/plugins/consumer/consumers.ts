/**
 * The plugin that makes a queue of the log: workers that share a cursor, their retries and limits, and their dead
 * letters. `consumer-group.ts` runs one consumer, and a *group* is that consumer in memory, with all its workers.
 *
 * The option `hold` is stored in the background, and `holds.after` makes a call wait for that. `access.edit` makes an
 * import wait for a write of several steps. If a call has written nothing, `confirmed` checks that this log still leads
 * its cluster. A star check catches a topic name that looks like a pattern, such as 'order-*'.
 */
import type {
  ConsumerDescription,
  ConsumerOptions,
  DescribeConsumerOptions,
} from '../../../contract/api/consumer-api.js'
import type { CursorDescription } from '../../../contract/api/cursor-api.js'
import type { DeadLetterAction, ReplayResult } from '../../../contract/api/dead-letter-api.js'
import type { ReadTopics } from '../../../contract/api/read-api.js'
import { withJson } from '../../../contract/api/result-json.js'
import type { RetryNowOptions, RetryNowResult } from '../../../contract/api/retry-api.js'
import type { OwnReplayOptions } from '../../../contract/arguments/dead-letter-options.js'
import { nameBytes } from '../../../contract/arguments/names.js'
import { checkConsumerOptions } from '../../../contract/consumer/consumer-options.js'
import { meantLetterTopic } from '../../../contract/consumer/letter-topic.js'
import { sharedHandlersOf } from '../../../contract/consumer/running-handlers.js'
import { type GoetheError, closedError } from '../../../contract/errors.js'
import { starCheckOf, withLookUpCheck } from '../../../contract/read/star-topics.js'
import { wholeCursorList } from '../../../contract/read/whole-lists.js'
import type { Plugin } from '../../log-lifecycle.js'
import type { PlainLog } from '../../plain-log.js'
import { confirmed } from '../confirmed.js'
import type { Schedule } from '../schedule/schedule.js'
import { type OwnCursorsOptions, listCursors } from './backlog/cursor-list.js'
import { ConsumerGroups } from './consumer-groups.js'
import { Consumer } from './consumer.js'
import { LetterCounts } from './dead-letters/letter-counts.js'
import {
  discardDeadLetters,
  replayDeadLetters,
  settleDeadLetter,
} from './dead-letters/replay-dead-letters.js'
import { createGroupsContext } from './groups-context.js'
import { describeConsumer } from './management/consumer-description.js'
import { storePause } from './management/consumer-pause.js'
import { retryNow } from './management/retry-now.js'

export class Consumers implements Plugin {
  readonly groups: ConsumerGroups
  readonly #log: PlainLog
  readonly #letters: LetterCounts

  constructor(log: PlainLog, schedule: Schedule) {
    this.#log = log
    this.groups = new ConsumerGroups(createGroupsContext(log, schedule.timer))
    this.#letters = new LetterCounts(log.cursorContext)
  }

  fail(error: GoetheError): void {
    this.groups.close(error).catch(() => undefined)
  }

  handOver(reason: GoetheError): Promise<void> {
    return this.groups.handOver(reason)
  }

  stop(): Promise<void> {
    return this.groups.close(closedError())
  }

  newWorker(selector: ReadTopics, consumer: string, options?: ConsumerOptions): Consumer {
    const { owner, holds, cursorOwner } = this.#log
    const { clock } = this.#log.state
    const { access } = this.#log.writing
    const { groups } = this
    access.assertOpen()
    const { topics, from, ...settings } = checkConsumerOptions(selector, options, clock)
    nameBytes('consumer', consumer)
    const worker = new Consumer(topics.name, consumer, settings, clock, {
      handlers: sharedHandlersOf(owner) ?? groups.handlers,
      group: () => {
        access.assertOpen()
        return groups.group(topics, consumer, from)
      },
      watch: () => {
        // Only a writable log knows which workers are connected.
        access.assertWritable()
        return groups.watch(topics, consumer, from, settings)
      },
    })
    const check = starCheckOf(owner, selector)
    return holds.addConsumer(Consumer.checked(owner, worker, cursorOwner, check), options, check)
  }

  /** Lists the plain cursors too. */
  list(options?: OwnCursorsOptions): Promise<CursorDescription[]> {
    return wholeCursorList(options, (page) => this.#pageOfList(page))
  }

  async #pageOfList(options: OwnCursorsOptions = {}): Promise<CursorDescription[]> {
    const { writing, holds, cursorContext } = this.#log
    writing.access.assertOpen()
    const listed = await holds.after(() =>
      listCursors(cursorContext, this.groups, () => this.#letters.count(), options),
    )
    return listed.map((one) =>
      withJson({ ...one, ...this.groups.activityOf(`${one.topic}:${one.consumer}`) }),
    )
  }

  describe(
    topics: ReadTopics,
    consumer: string,
    options?: DescribeConsumerOptions,
  ): Promise<ConsumerDescription> {
    const { owner, writing, cursorContext } = this.#log
    const describe = async (): Promise<ConsumerDescription> => {
      writing.access.assertOpen()
      return describeConsumer(cursorContext, this.groups, topics, consumer, options)
    }
    return withLookUpCheck(owner, topics, describe(), 'lists')
  }

  async storePause(
    topics: ReadTopics,
    consumer: string,
    state: 'paused' | 'resumed',
  ): Promise<void> {
    const { access, cursors } = this.#log.writing
    access.assertWritable()
    const context = { cursors, groups: this.groups }
    await this.#log.holds.after(() => storePause(context, topics, consumer, state))
  }

  async retryNow(
    topics: ReadTopics,
    consumer: string,
    options?: RetryNowOptions,
  ): Promise<RetryNowResult> {
    const { state, writing, holds, cursorContext } = this.#log
    writing.access.assertWritable()
    const retry = (): Promise<RetryNowResult> =>
      writing.access.edit(() => retryNow(cursorContext, this.groups, topics, consumer, options))
    return await confirmed(state.store, await holds.after(retry))
  }

  replayDeadLetters(topic: string, options?: OwnReplayOptions): Promise<ReplayResult> {
    return this.#editLetters(topic, (letters) =>
      replayDeadLetters(this.#log.cursorContext, this.groups, letters, options),
    )
  }

  async settleDeadLetter(
    topic: string,
    id: bigint,
    action: DeadLetterAction,
    within?: OwnReplayOptions['within'],
  ): Promise<boolean> {
    const { count } = await this.#editLetters(topic, async (letters) => ({
      count: await settleDeadLetter(
        this.#log.cursorContext,
        this.groups,
        letters,
        id,
        action,
        within,
      ),
    }))
    return count === 1
  }

  async discardDeadLetters(
    topic: string,
    ids: readonly bigint[],
    within?: OwnReplayOptions['within'],
  ): Promise<number> {
    const { count } = await this.#editLetters(topic, async (letters) => ({
      count: await discardDeadLetters(this.#log.cursorContext, this.groups, letters, ids, within),
    }))
    return count
  }

  /** `topic` may name the dead letters or the topic that they come from. `edit` gets the former. */
  async #editLetters<Result extends { count: number }>(
    topic: string,
    edit: (letterTopic: string) => Promise<Result>,
  ): Promise<Result> {
    const { owner, state, writing } = this.#log
    const result = await writing.access.edit(async () => edit(await meantLetterTopic(owner, topic)))
    return confirmed(state.store, result)
  }
}
