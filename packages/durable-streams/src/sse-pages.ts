/** Formats pages of a stream as server-sent events: the data, and then where the client is. */
import type { LogEvent } from '@goethe/core'
import type { LivePage } from './live-pages.js'
import { isJsonStream, isTextStream, jsonOf } from './stream-messages.js'
import { offsetOf } from './stream-position.js'

export class SsePages {
  readonly #contentType: string
  /** Keeps the first bytes of a character whose other bytes come with the next message. */
  readonly #decoder = new TextDecoder('utf-8', { ignoreBOM: true })

  constructor(contentType: string) {
    this.#contentType = contentType
  }

  /** Both events are one text, so that no client gets data without an offset. */
  textOf({ events, next, isUpToDate, isClosed }: LivePage, cursor: number): string {
    const data = events.length === 0 ? '' : this.#dataOf(events)
    const control = JSON.stringify({
      streamNextOffset: offsetOf(next),
      ...(!isClosed && { streamCursor: String(cursor) }),
      ...(isUpToDate && { upToDate: true }),
      ...(isClosed && { streamClosed: true }),
    })
    return `${data === '' ? '' : blockOf('data', data)}${blockOf('control', control)}`
  }

  #dataOf(events: readonly LogEvent[]): string {
    if (isJsonStream(this.#contentType)) return jsonOf(events)
    const bytes = Buffer.concat(events.map(({ payload }) => payload))
    if (!isTextStream(this.#contentType)) return bytes.toString('base64')
    return this.#decoder.decode(bytes, { stream: true })
  }
}

/** Clients remove one space after the colon, so a line that begins with a space gets another one. */
function blockOf(event: string, data: string): string {
  const lines = data.split(/\r\n|\r|\n/).map((line) => {
    return line.startsWith(' ') ? `data: ${line}\n` : `data:${line}\n`
  })
  return `event: ${event}\n${lines.join('')}\n`
}
