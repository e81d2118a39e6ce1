/**
 * Reads the stored events in pages, for a read without `follow`: a slow program keeps no connection, and a page that
 * does not arrive whole is requested again.
 */
import type { LogEvent } from '@goethe/core'
import type { Query, Requests } from '../requests.js'
import { type EventJson, eventOfJson } from './event-json.js'
import type { EventSource } from './event-reader.js'
import { type ReadRequest, readQuery } from './read-request.js'

/** The server sends no more. */
const pageEventsMax = 10_000

interface Page {
  events: EventJson[]
  next?: string
  point?: string
  isChecked?: boolean
}

export class EventPages implements EventSource {
  /** The point in the log's history that the last page named. The next server checks that it has that history. */
  point: string | undefined
  /** True if the server has found after the last page that the request's cursor has missed nothing. */
  isChecked = false
  readonly #requests: Requests
  readonly #request: ReadRequest
  #query: Query
  #left: number
  /** Many loops end early, so the first page is small. */
  #pageEvents = 100
  #isOver = false

  constructor(requests: Requests, request: ReadRequest) {
    this.#requests = requests
    this.#request = request
    this.#query = { ...readQuery(request), checkCursor: request.checkCursor }
    this.#left = request.limit
  }

  async next(): Promise<LogEvent[] | undefined> {
    if (this.#left === 0) return undefined
    const { signal, trims } = this.#request
    // Also after the last page: the program may have closed the log while it handled that.
    this.#requests.throwIfClosedOrAborted(signal)
    if (this.#isOver) return undefined
    const limit = Math.min(this.#left, this.#pageEvents, pageEventsMax)
    this.#pageEvents *= 10
    const query = { ...this.#query, limit }
    const request = { path: '/events', query }
    trims?.noteRequest()
    const { events, next, point, isChecked } = await this.#requests.call<Page>(request, signal)
    await trims?.check(events, events.length === 0)
    this.#query = { ...query, from: next, point }
    this.point = point ?? this.point
    this.isChecked = isChecked === true
    this.#left -= events.length
    this.#isOver = next === undefined
    const page = events.map(eventOfJson)
    if (page.length === 0) return undefined
    trims?.notePosition(page.at(-1)!.id)
    return page
  }

  close(): void {
    this.#request.trims?.close()
    this.#isOver = true
  }
}
