/**
 * Lets the process exit while a connection has only idle streams. grpc-js keeps the process alive for each open call,
 * and the streams that appends, reads and short calls share stay open for the next caller.
 */
import type { EventEmitter } from 'node:events'
import type { Socket } from 'node:net'
import type { Client as GrpcClient } from '@grpc/grpc-js'

const holds = new WeakMap<GrpcClient, ProcessHold>()

/** Tells whether a caller waits for a shared stream. A stream begins as one for which somebody waits. */
export type SetBusy = (isBusy: boolean) => void

export class ProcessHold {
  /** Each sets the reference of one socket. */
  readonly #updates = new Set<() => void>()
  #calls = 0
  #idleCalls = 0

  attach(client: GrpcClient): void {
    holds.set(client, this)
  }

  /** The socket keeps the process alive only while grpc-js asks for that, and some call is not idle. */
  watch(socket: Socket): void {
    const [ref, unref] = [socket.ref.bind(socket), socket.unref.bind(socket)]
    let isWanted = true
    const update = (): Socket => (isWanted && !this.#isIdle ? ref() : unref())
    socket.ref = () => ((isWanted = true), update())
    socket.unref = () => ((isWanted = false), update())
    this.#updates.add(update)
    socket.once('close', () => this.#updates.delete(update))
  }

  add(call: EventEmitter): SetBusy {
    let state: 'busy' | 'idle' | 'over' = 'busy'
    this.#count(1, 0)
    call.once('status', () => {
      this.#count(-1, state === 'idle' ? -1 : 0)
      state = 'over'
    })
    return (isBusy) => {
      if (state !== (isBusy ? 'idle' : 'busy')) return
      state = isBusy ? 'busy' : 'idle'
      this.#count(0, isBusy ? -1 : 1)
    }
  }

  get #isIdle(): boolean {
    return this.#calls > 0 && this.#idleCalls === this.#calls
  }

  #count(calls: number, idleCalls: number): void {
    const wasIdle = this.#isIdle
    this.#calls += calls
    this.#idleCalls += idleCalls
    if (this.#isIdle !== wasIdle) for (const update of this.#updates) update()
  }
}

/** Each call of a connection must pass here once, or the process could exit before its response. */
export function holdProcess(client: GrpcClient, call: EventEmitter): SetBusy {
  return holds.get(client)?.add(call) ?? (() => undefined)
}
