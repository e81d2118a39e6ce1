/** A bucket in memory. Each process gets a connection of its own, with its own faults. */
import type { Clock } from '@goethe/core'
import { type ObjectStore, unavailable } from '../src/objects/object-store.js'

export interface Request {
  readonly method: 'get' | 'create' | 'put' | 'delete' | 'list'
  readonly name: string
  /** 1, 2, 3 … in its connection. */
  readonly number: number
}

/**
 * 'refused' has no effect, and 'lost' has one without an answer. 'late' fails, and takes effect at `deliver`.
 * An error is the answer.
 */
export type Fault = 'refused' | 'lost' | 'late' | Error | undefined

export interface Connection extends ObjectStore {
  readonly requests: Request[]
  /** The request waits for the result. */
  fault: (request: Request) => Fault | Promise<Fault>
}

export class MemoryObjects {
  readonly objects = new Map<string, { bytes: Buffer; time: number }>()
  conditions: 'honoured' | 'ignored' | 'ignored in races' = 'honoured'
  pageObjects = 1000
  readonly #clock: Clock
  readonly #late: (() => unknown)[] = []
  readonly #watchers = new Set<() => void>()

  constructor(clock: Clock) {
    this.#clock = clock
  }

  names(folder = ''): string[] {
    return [...this.objects.keys()].filter((name) => name.startsWith(folder)).sort()
  }

  /** Carries out the late requests. */
  async deliver(): Promise<void> {
    for (const run of this.#late.splice(0)) await run()
  }

  /** Resolves when the condition holds after a request. */
  until(holds: () => boolean): Promise<void> {
    return new Promise((resolve) => {
      const look = (): void => {
        if (!holds()) return
        this.#watchers.delete(look)
        resolve()
      }
      this.#watchers.add(look)
      look()
    })
  }

  connect(url = 'memory://bucket'): Connection {
    const { objects } = this
    const now = (): number => Number(this.#clock.now() / 1_000_000n)
    const store = (name: string, bytes: Uint8Array): void =>
      void objects.set(name, { bytes: Buffer.from(bytes), time: now() })
    const send = async <Result>(
      method: Request['method'],
      name: string,
      run: () => Result | Promise<Result>,
    ): Promise<Result> => {
      const request = { method, name, number: connection.requests.length + 1 }
      connection.requests.push(request)
      const fault = await connection.fault(request)
      try {
        if (fault === undefined) return await run()
        if (fault === 'lost') await run()
        if (fault === 'late') this.#late.push(run)
        throw fault instanceof Error ? fault : unavailable(url, `the request was ${fault}`)
      } finally {
        for (const look of this.#watchers) look()
      }
    }
    const connection: Connection = {
      url,
      requests: [],
      fault: () => undefined,
      get: (name) =>
        send('get', name, () =>
          objects.has(name) ? Buffer.from(objects.get(name)!.bytes) : undefined,
        ),
      put: (name, bytes) => send('put', name, () => store(name, bytes)),
      delete: (name) => send('delete', name, () => void objects.delete(name)),
      create: (name, bytes) =>
        send('create', name, async () => {
          if (objects.has(name) && this.conditions !== 'ignored') return false
          if (this.conditions === 'ignored in races') await Promise.resolve()
          store(name, bytes)
          return true
        }),
      list: (folder, after = '') =>
        send('list', folder, () => {
          const names = this.names(folder).filter((name) => name > after)
          const page = names.slice(0, this.pageObjects).map((name) => {
            const { bytes, time } = objects.get(name)!
            return { name, bytes: bytes.length, time }
          })
          return { objects: page, hasMore: names.length > page.length, now: now() }
        }),
    }
    return connection
  }
}
