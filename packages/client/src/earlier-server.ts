/**
 * A server of release 0.13 takes the id of an event for its time. Its responses are right unless its log has events
 * out of order, which only processes of a later release can have stored in its database.
 */
import { ArgumentError, GoetheError, isGoetheError } from '@goethe/core'

/** What the status of a server tells of times. */
export interface TimeStatus {
  readonly keepsTimes: boolean
  readonly lastId: bigint
  /** Undefined unless the log is in PostgreSQL. */
  readonly schemaVersion: number | undefined
}

/** The first schema in PostgreSQL that can have events out of order. */
const timesSchemaVersion = 7

/** How release 0.13 refuses a position that is a time over gRPC, and the parameter `byTime` over HTTP. */
const refusalOfTime =
  /^(The position|The field 'before') is missing|^The \w+ has an unknown field 'byTime'/

export class EarlierServer {
  readonly status: () => Promise<TimeStatus>
  #hasDatabase = true

  constructor(status: () => Promise<TimeStatus>) {
    this.status = status
  }

  /** Call it before you take a response by id for one by time. It rejects if the two can differ. */
  async assertInOrder(): Promise<void> {
    if (!this.#hasDatabase) return
    const { schemaVersion } = await this.status()
    if (schemaVersion === undefined) this.#hasDatabase = false
    else if (schemaVersion >= timesSchemaVersion)
      throw needsUpgrade(
        'so it cannot find events by their times in a database that has been upgraded',
      )
  }

  /** Call it before a read with `deadLetters`. Release 0.13 cannot pass that on, and a later schema then leaves them out. */
  async assertReadsLetters(): Promise<void> {
    if (!this.#hasDatabase) return
    const { keepsTimes, schemaVersion } = await this.status()
    if (schemaVersion === undefined) this.#hasDatabase = false
    else if (!keepsTimes && schemaVersion >= timesSchemaVersion)
      throw needsUpgrade(
        'so it cannot read the dead letters of a prefix in a database that has been upgraded',
      )
  }

  /** Makes a call that release 0.13 refuses. After that refusal, it makes the call by id if that is the same. */
  async orById<Result>(
    byTime: () => Promise<Result>,
    byId: () => Promise<Result>,
  ): Promise<Result> {
    try {
      return await byTime()
    } catch (error) {
      if (!isRefusal(error, refusalOfTime)) throw error
    }
    await this.assertInOrder()
    return await byId()
  }
}

export function isRefusal(error: unknown, message: RegExp): boolean {
  const isRefused =
    error instanceof ArgumentError || isGoetheError(error, 'GOETHE_INVALID_ARGUMENT')
  return isRefused && message.test(error.message)
}

export function needsUpgrade(consequence: string): GoetheError {
  return new GoetheError(
    'GOETHE_FORMAT',
    `The server runs an earlier version of Goethe, ${consequence}: upgrade it`,
    { details: { needsNewerServer: true } },
  )
}
