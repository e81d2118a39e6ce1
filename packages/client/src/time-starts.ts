/**
 * Finds where a live read, a cursor or a consumer of a client begins if its start is a time. All three go in the order
 * of the log, so the time has to become an id.
 */
import type { BasicLogApi, Position, ReadOptions } from '@goethe/core'
import type { CheckedTopics } from '@goethe/core/internal/arguments'
import { nanoseconds } from '@goethe/core/internal/basics'
import { isDate } from '@goethe/core/internal/support'
import { endOfTopics, startOfTime } from '@goethe/core/internal/time'
import type { AppendGate } from './connection/append-gate.js'
import { passedStatus } from './passed-status.js'

type SearchOptions = Pick<ReadOptions, 'consistency' | 'signal'>

export interface StartsServer {
  readonly gate: AppendGate
  status(signal: ReadOptions['signal']): Promise<{ readonly placesTimes?: boolean }>
}

export class TimeStarts {
  readonly #log: Pick<BasicLogApi, 'read'>
  readonly #server: StartsServer

  constructor(log: Pick<BasicLogApi, 'read'>, server: StartsServer) {
    this.#log = log
    this.#server = server
  }

  /**
   * A read with `follow` begins at an id, so that it finds the same position after a reconnect. This client's appends
   * wait until the end of the log is known, so that they come after that position.
   */
  async idOf(topics: CheckedTopics, time: bigint, options: SearchOptions): Promise<bigint> {
    const openGate = this.#server.gate.delayAppends()
    const endId = await endOfTopics(this.#log, topics, options).finally(openGate)
    return await startOfTime(this.#log, topics, time, endId, options)
  }

  /**
   * What a cursor or a consumer sends as its start. The server finds the position of a time, because the caller may
   * lack the permission to read. But a server of release 0.14 would take the time for an id, so it gets the id of that
   * position.
   */
  async toSend<Start extends Position | undefined>(
    topics: CheckedTopics,
    start: Start,
    signal?: ReadOptions['signal'],
  ): Promise<Start | bigint> {
    if (!isDate(start) || (await passedStatus(this.#server.status(signal)))?.placesTimes)
      return start
    return await this.idOf(topics, nanoseconds(start), { consistency: 'linearizable', signal })
  }
}
