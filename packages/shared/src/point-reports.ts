/**
 * Tells the processes that watch the owner the point of the log's history, so that they can check that the next owner
 * has lost nothing. Each report is one line on the connection that watches the owner.
 */
import type { Socket } from 'node:net'
import { createInterface } from 'node:readline'
import type { EventLog } from '@goethe/core'

/** A report for each commit would wake all processes, and slow down appends. */
const reportMs = 100

/** The byte with which a process asks for the reports. No request begins with it. */
export const greeting = '?'

/** The owner's last line if other files have replaced those of its log. No point looks like it. */
const lossLine = '!'

export interface PointListener {
  onPoint(point: string): void
  onLoss(): void
}

/** Asks the owner for its points, on the connection that watches it. */
export function listenForPoints(socket: Socket, listener: PointListener): void {
  socket.write(greeting)
  createInterface({ input: socket })
    .on('line', (line) => (line === lossLine ? listener.onLoss() : listener.onPoint(line)))
    .on('error', () => undefined)
}

export class PointReports {
  readonly #log: EventLog
  /** The last point that was sent on each connection. */
  readonly #listeners = new Map<Socket, string | undefined>()
  #timer: NodeJS.Timeout | undefined

  constructor(log: EventLog) {
    this.#log = log
  }

  /** Takes a connection that has sent the greeting. */
  add(socket: Socket): void {
    this.#listeners.set(socket, undefined)
    this.#timer ??= setInterval(() => void this.report(), reportMs).unref()
    socket.once('close', () => this.#remove(socket))
    void this.report()
  }

  /** Sends the point at which the log stands at the call. */
  async report(): Promise<void> {
    const { point } = (await this.#log.history().catch(() => undefined)) ?? {}
    for (const [socket, sent] of this.#listeners) {
      // A frozen process reads nothing, and needs only the latest point.
      if (point === undefined || point === sent || socket.writableLength > 0) continue
      socket.write(`${point}\n`)
      this.#listeners.set(socket, point)
    }
  }

  reportLoss(): void {
    for (const socket of this.#listeners.keys()) socket.write(`${lossLine}\n`)
  }

  #remove(socket: Socket): void {
    this.#listeners.delete(socket)
    if (this.#listeners.size > 0) return
    clearInterval(this.#timer)
    this.#timer = undefined
  }
}
