/** A proxy that passes requests on, and loses the answers to those that have taken effect. */
import { once } from 'node:events'
import {
  type AddressInfo,
  type ListenOptions,
  type NetConnectOpts,
  type Socket,
  connect,
  createServer,
} from 'node:net'
import { setImmediate as nextTurn } from 'node:timers/promises'

export class AnswerTrap {
  /** A connection that has sent one of these texts gets no answer once the function says that its write is stored. */
  readonly writes: Map<string, () => Promise<boolean>> = new Map()
  readonly #server = createServer((caller) => this.#accept(caller))
  readonly #target: NetConnectOpts
  readonly #connections: { caller: Socket; target: Socket }[] = []

  private constructor(target: NetConnectOpts) {
    this.#target = target
  }

  static async atPort(port: number): Promise<AnswerTrap> {
    const host = '127.0.0.1'
    return AnswerTrap.start({ host, port }, { host, port: 0 })
  }

  static async start(target: NetConnectOpts, at: ListenOptions): Promise<AnswerTrap> {
    const trap = new AnswerTrap(target)
    await once(trap.#server.listen(at), 'listening')
    return trap
  }

  get address(): string {
    return `127.0.0.1:${(this.#server.address() as AddressInfo).port}`
  }

  /** Breaks all connections, and accepts no more. */
  cut(): void {
    this.#server.close()
    for (const { caller, target } of this.#connections) {
      caller.destroy()
      target.destroy()
    }
  }

  /** Like `cut`, but resolves when each caller has noticed the end, and has closed its own side. */
  async hangUp(): Promise<void> {
    for (const { caller, target } of this.#connections) {
      caller.end()
      target.destroy()
    }
    await once(this.#server.close(), 'close')
    // A socket emits 'close' at the end of the turn in which it has closed.
    await nextTurn()
  }

  #accept(caller: Socket): void {
    const target = connect(this.#target)
    this.#connections.push({ caller, target })
    for (const socket of [caller, target]) socket.setNoDelay().on('error', () => undefined)
    let isStored: (() => Promise<boolean>) | undefined
    let passed: Promise<unknown> = Promise.resolve()
    caller.on('data', (bytes) => {
      for (const [text, check] of this.writes) if (bytes.includes(text)) isStored = check
      target.write(bytes)
    })
    target.on('data', (bytes) => {
      passed = passed.then(async () => {
        if (!caller.writable || (await isStored?.())) return
        // A write after `hangUp` would close the socket before its caller has noticed the end.
        if (caller.writable) caller.write(bytes)
      })
    })
  }
}
