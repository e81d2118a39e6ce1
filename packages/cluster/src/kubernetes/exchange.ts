/**
 * One HTTP request and its answer. Unlike undici's own calls, it tells whether a failed request was
 * sent.
 */
import type { Dispatcher } from 'undici'

export interface ExchangeHandler {
  onStatus(status: number): void
  onData(bytes: Buffer): void
  /** Called once, at the end of the answer. */
  onEnd(): void
  /**
   * Called once, instead of `onEnd`. `wasSent` is false only if no part of the request was sent.
   */
  onFailure(error: Error, wasSent: boolean): void
}

/** Sends the request. Returns a function that aborts it, which also calls `onFailure`. */
export function exchange(
  dispatcher: Dispatcher,
  request: Dispatcher.DispatchOptions,
  handler: ExchangeHandler,
): (reason: Error) => void {
  let controller: Dispatcher.DispatchController | undefined
  let wasSent = false
  let isOver = false
  const fail = (error: Error): void => {
    if (isOver) return
    isOver = true
    handler.onFailure(error, wasSent)
  }
  dispatcher.dispatch(
    { ...request, headersTimeout: 0, bodyTimeout: 0 },
    {
      // Called when there is a connection, right before the request is written.
      onRequestStart(started) {
        controller = started
        if (isOver) started.abort(new Error('The request was aborted before it was sent'))
        else wasSent = true
      },
      onResponseStart(_controller, status) {
        if (!isOver) handler.onStatus(status)
      },
      onResponseData(_controller, chunk) {
        if (!isOver) handler.onData(chunk)
      },
      onResponseEnd() {
        if (isOver) return
        isOver = true
        handler.onEnd()
      },
      onResponseError(_controller, error) {
        fail(error)
      },
    },
  )
  return (reason) => {
    fail(reason)
    controller?.abort(reason)
  }
}
