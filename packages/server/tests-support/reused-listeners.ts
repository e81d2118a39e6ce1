import { setMaxListeners } from 'node:events'
import type { Listener, ServerContext } from '../src/server-context.js'

type StartListener = (context: ServerContext) => Promise<Listener>

/** Listens for one server after another. To compile the routes for each would take longer than most tests. */
export class ReusedListeners {
  readonly #start: StartListener
  readonly #all: ReusedListener[] = []

  constructor(start: StartListener) {
    this.#start = start
  }

  /** Resolves with the port, which belongs to the server until it stops. */
  serve(context: ServerContext): Promise<number> {
    let listener = this.#all.find(({ isFree }) => isFree)
    if (listener === undefined) this.#all.push((listener = new ReusedListener(this.#start)))
    return listener.serve(context)
  }

  async stop(): Promise<void> {
    await Promise.all(this.#all.map((listener) => listener.stop()))
  }
}

class ReusedListener {
  readonly #start: StartListener
  readonly #stopping = new AbortController()
  #current!: ServerContext
  #listener: Listener | undefined

  constructor(start: StartListener) {
    this.#start = start
    setMaxListeners(0, this.#stopping.signal)
  }

  get isFree(): boolean {
    return this.#current.stopping.aborted
  }

  async serve(context: ServerContext): Promise<number> {
    this.#current = context
    // The services keep these three from their start.
    const kept = {
      stopping: this.#stopping.signal,
      clock: forwarding(() => this.#current.clock),
      ...(context.database && {
        database: forwarding(() => this.#current.database!, {
          polledWorkers: forwarding(() => this.#current.database!.polledWorkers),
        }),
      }),
    }
    this.#listener ??= await this.#start(forwarding(() => this.#current, kept))
    return this.#listener.address.port
  }

  async stop(): Promise<void> {
    this.#stopping.abort()
    await this.#listener?.stop(1000)
  }
}

function forwarding<Target extends object>(
  current: () => Target,
  own: Partial<Target> = {},
): Target {
  return new Proxy(own as Target, {
    get(_, name) {
      const value: unknown = Reflect.get(own, name) ?? Reflect.get(current(), name)
      return typeof value === 'function' ? value.bind(current()) : value
    },
  })
}
