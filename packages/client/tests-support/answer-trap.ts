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

export class AnswerTrap {
  /** A connection that has sent one of these texts gets no answer once the function says that its write is stored. */
  readonly writes: Map<string, () => Promise<boolean>> = new Map()
  readonly #server = createServer((caller) => this.#accept(caller))
  readonly #target: NetConnectOpts
  readonly #sockets: Socket[] = []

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
    for (const socket of this.#sockets) socket.destroy()
  }

  #accept(caller: Socket): void {
    const target = connect(this.#target)
    for (const socket of [caller, target])
      this.#sockets.push(socket.setNoDelay().on('error', () => undefined))
    let isStored: (() => Promise<boolean>) | undefined
    let passed: Promise<unknown> = Promise.resolve()
    caller.on('data', (bytes) => {
      for (const [text, check] of this.writes) if (bytes.includes(text)) isStored = check
      target.write(bytes)
    })
    target.on('data', (bytes) => {
      passed = passed.then(
        async () => caller.destroyed || (await isStored?.()) || caller.write(bytes),
      )
    })
  }
}
