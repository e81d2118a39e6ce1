/**
 * Sends a series of appends through `POST /v1/append-each`, which keeps their order and gives each its own outcome. Appends
 * with conditions cannot share a batch, and would otherwise need a round trip each.
 *
 * A gateway that lists its routes may lack that one. So an empty series tests it first, and until that has succeeded,
 * the appends go one by one.
 */
import { doubledMs } from '@goethe/core/internal/support'
import { type Problem, errorOfProblem, withOrigin } from '../answers.js'
import type { Requests } from '../requests.js'
import { seriesRequest } from './append-request.js'
import type { BatchAttempts } from './batch-attempts.js'
import type { ReceiptJson } from './batch.js'

/** The pause before the next test doubles with each failure. */
const pauseMsMin = 1000
const pauseMsMax = 60_000

type Result = { receipts: ReceiptJson[] } | { error: Problem }

export class AppendSeries {
  readonly #requests: Requests
  #hasRoute = false
  /** On the clock of the client. It is infinite during a test. */
  #testAtMs = -Infinity
  #pauses = 0

  constructor(requests: Requests) {
    this.#requests = requests
  }

  /** True if the server is known to take a series. Otherwise this begins a test, if one is due. */
  checkRoute(): boolean {
    if (this.#hasRoute || this.#requests.options.nowMs() < this.#testAtMs) return this.#hasRoute
    this.#testAtMs = Infinity
    this.#request([], this.#requests.deadline()).then(
      () => (this.#hasRoute = true),
      () => this.#pause(),
    )
    return false
  }

  /**
   * Resolves when all callers have their results. Each element has the attempts of one batch. `expires` rejects its
   * callers once their deadline has passed. `awaitsRetry` pauses and resolves with true, or gives them their result.
   */
  async send(series: readonly BatchAttempts[]): Promise<void> {
    let left = [...series]
    while ((left = left.filter((one) => !one.expires())).length > 0) {
      if (left.length > 1 && this.checkRoute()) left = await this.#sendTogether(left)
      else await left.shift()!.sendAlone()
    }
  }

  /** Resolves with the appends that still have to be sent. */
  async #sendTogether(series: readonly BatchAttempts[]): Promise<BatchAttempts[]> {
    const { url } = this.#requests
    let results: Result[]
    try {
      results = await this.#request(series, series[0]!.cutOffMs)
    } catch (failure) {
      this.#pause()
      const left: BatchAttempts[] = []
      for (const one of series) {
        one.noteFailure(failure)
        // `maySend` is false if another attempt could store the events twice.
        if (one.maySend || (await one.awaitsRetry(failure))) left.push(one)
      }
      return left
    }
    this.#pauses = 0
    const again: BatchAttempts[] = []
    for (const [at, result] of results.entries()) {
      const one = series[at]!
      if ('receipts' in result) {
        one.resolve(result.receipts)
        continue
      }
      const error = withOrigin(url, errorOfProblem(result.error))
      // An outage fails many appends at once, and they share the pause of the first.
      if ((again.length > 0 && one.joinsRetry(error)) || (await one.awaitsRetry(error)))
        again.push(one)
    }
    return [...again, ...series.slice(results.length)]
  }

  async #request(series: readonly BatchAttempts[], deadline: number): Promise<Result[]> {
    const request = seriesRequest(series.map(({ batch }) => batch.entries))
    const patience = { deadline, signal: undefined }
    const { results } = await this.#requests.answer<{ results: Result[] }>(request, patience)
    // This throws if something else than a server has responded, such as a test's mock.
    return results.slice(0, series.length)
  }

  #pause(): void {
    this.#hasRoute = false
    const pauseMs = doubledMs(this.#pauses++, pauseMsMin, pauseMsMax)
    this.#testAtMs = this.#requests.options.nowMs() + pauseMs
  }
}
