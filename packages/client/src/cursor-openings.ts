/**
 * Makes the takeover of a cursor cheap for a program that polls. Each read of a cursor begins with a takeover, the call
 * OpenCursor, in which the server issues a session: a fencing token for the commits that follow. Here the request names
 * the previous session, which the server can keep without a write. It also asks for the first events, which saves a
 * round trip. A server may ignore both.
 */
import { type ReadPage, type Send, eventLogMethods, type messages } from '@goethe/protocol'

const { openCursor, readPages } = eventLogMethods

/** A read that waits for its takeover. */
interface WaitingRead {
  readonly limit: number
  opened?: messages.OpenCursorResponse
}

export class CursorOpenings {
  readonly #send: Send
  #session = 0n
  #read: WaitingRead | undefined

  constructor(send: Send) {
    this.#send = send
  }

  /** Sends all changes of one cursor object. */
  readonly send: Send = async (method, request, signal) => {
    try {
      if (method.path !== openCursor.path) return await this.#send(method, request, signal)
      const opening = request as messages.OpenCursorRequest
      const read = this.#read
      this.#read = undefined
      opening.session = this.#session
      if (read !== undefined) opening.pageLimit = read.limit === Infinity ? 0n : BigInt(read.limit)
      const response = await this.#send(method, request, signal)
      const opened = response as messages.OpenCursorResponse
      this.#session = opened.session
      if (read !== undefined) read.opened = opened
      return response
    } catch (error) {
      // The change may still arrive, and only a new session keeps it from moving the cursor under the next read.
      this.#session = 0n
      throw error
    }
  }

  /** Runs a takeover. Resolves with the id after which the read begins, and with its first page if that has come too. */
  async withPage(
    takeOver: () => Promise<{ id: bigint }>,
    limit: number,
  ): Promise<{ id: bigint; page?: ReadPage | undefined; isChecked?: boolean }> {
    const read: WaitingRead = (this.#read = { limit })
    try {
      const { id } = await takeOver()
      // A cursor whose start lies in the future begins later than its stored position, so the page does not fit.
      const page = read.opened?.id === id ? read.opened.page : undefined
      const isChecked = page !== undefined && read.opened!.pageIsChecked
      return { id, page: page && readPages.response.decode(page)[0], isChecked }
    } finally {
      if (this.#read === read) this.#read = undefined
    }
  }
}
