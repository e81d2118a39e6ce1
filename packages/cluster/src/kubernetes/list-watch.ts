/**
 * Follows the objects that a selector matches. It lists them, watches from the version of the list,
 * and lists again after the end of each watch. A watch ends after some minutes, so that a new list
 * corrects anything that the watch missed. A watch that is silent for longer than the interval of
 * bookmarks is aborted, because the server may be gone or may have lost data.
 */
import { type AbortSignalLike, GoetheError } from '@goethe/core'
import { startWait } from '@goethe/core/internal/api'
import { backoffMs } from '@goethe/core/internal/support'
import { errorOfRefusal, refusalOf } from './api-error.js'
import { JsonLines } from './json-lines.js'
import type { KubernetesClient } from './kubernetes-client.js'
import { type KubernetesObject, type Resource, type Selector, pathOf, queryOf } from './resource.js'

/** Maximum pause before the next attempt, in milliseconds. */
const pauseMsMax = 10_000

interface ListWatchHandler<Followed> {
  /** Called with all objects, after each list and each change. */
  onObjects(objects: readonly Followed[]): void
  /** Called with the reason when a list or a watch fails. It is retried. */
  onProblem?(error: GoetheError): void
}

interface ListWatchOptions {
  /**
   * Maximum silence of a watch, in milliseconds. Bookmarks arrive every minute. Default: 90,000.
   */
  idleMs?: number
  /** Maximum duration of a watch before the next list, in milliseconds. Default: 300,000. */
  watchMs?: number
}

/** The reason for the end of a watch. */
type WatchEnd =
  | { readonly end: 'over' | 'idle' | 'expired' }
  | { readonly end: 'failed'; readonly error: GoetheError }

/** Follows the objects until the returned function is called or the client closes. */
export function listWatch<Followed extends KubernetesObject>(
  client: KubernetesClient,
  resource: Resource,
  selector: Selector,
  handler: ListWatchHandler<Followed>,
  options: ListWatchOptions = {},
): () => void {
  const stopping = new AbortController()
  const loop = new ListWatch(client, resource, selector, handler, options, stopping.signal)
  void loop.run()
  return () => {
    stopping.abort()
  }
}

class ListWatch<Followed extends KubernetesObject> {
  readonly #client: KubernetesClient
  readonly #resource: Resource
  readonly #selector: Selector
  readonly #handler: ListWatchHandler<Followed>
  readonly #idleMs: number
  readonly #watchMs: number
  readonly #signal: AbortSignalLike
  #objects = new Map<string, Followed>()
  /** Attempts since the last event. */
  #failures = 0

  constructor(
    client: KubernetesClient,
    resource: Resource,
    selector: Selector,
    handler: ListWatchHandler<Followed>,
    { idleMs = 90_000, watchMs = 300_000 }: ListWatchOptions,
    signal: AbortSignalLike,
  ) {
    this.#client = client
    this.#resource = resource
    this.#selector = selector
    this.#handler = handler
    this.#idleMs = idleMs
    this.#watchMs = watchMs
    this.#signal = signal
  }

  async run(): Promise<void> {
    while (!this.#isOver) {
      try {
        const version = await this.#list()
        if (this.#isOver) return
        const ended = await this.#watch(version)
        if (ended.end === 'failed') throw ended.error
        // Count this as a failure, so that the pauses grow if every watch ends at once.
        this.#failures++
      } catch (error) {
        if (this.#isOver) return
        this.#failures++
        this.#handler.onProblem?.(error as GoetheError)
      }
      await this.#pause()
    }
  }

  get #isOver(): boolean {
    return this.#signal.aborted || this.#client.limits.closed
  }

  /** Lists all objects, and resolves to the version of the list. */
  async #list(): Promise<string> {
    const list = await this.#client.list<Followed>(this.#resource, this.#selector, this.#signal)
    if (this.#isOver) return ''
    this.#objects = new Map(list.items.map((object) => [object.metadata.name, object]))
    this.#report()
    return list.resourceVersion
  }

  #watch(resourceVersion: string): Promise<WatchEnd> {
    const { connection, limits, namespace, random, timeoutMs } = this.#client
    const { clock } = connection
    const path =
      pathOf(this.#resource, namespace) +
      queryOf(this.#selector, {
        watch: 'true',
        allowWatchBookmarks: 'true',
        resourceVersion,
        // Vary the duration, so that not all watchers list again at the same time.
        timeoutSeconds: `${Math.ceil((this.#watchMs / 1000) * (0.75 + random() / 4))}`,
      })
    return new Promise((resolve) => {
      const lines = new JsonLines()
      let status = 0
      let refused = ''
      let stopIdle: () => void
      const done = (end: WatchEnd): void => {
        stopIdle()
        resolve(end)
      }
      const end = (ended: WatchEnd): void => {
        done(ended)
        abort(new Error('The watch has ended'))
      }
      const idleFor = (idleMs: number): void => {
        stopIdle = clock.setTimer(() => {
          end(status === 0 ? this.#failed(limits.timeoutError(idleMs)) : { end: 'idle' })
        }, idleMs)
      }
      idleFor(timeoutMs)
      const abort = connection.open(
        { method: 'GET', path },
        {
          limits,
          signal: this.#signal,
          onStatus: (answered) => {
            status = answered
            stopIdle()
            idleFor(this.#idleMs)
          },
          onData: (bytes) => {
            stopIdle()
            idleFor(this.#idleMs)
            if (status !== 200) {
              refused += bytes.toString('utf8').slice(0, 10_000)
              return
            }
            const ended = this.#take(lines, bytes)
            if (ended !== undefined) end(ended)
          },
          onEnd: () => {
            done(status === 200 ? { end: 'over' } : this.#refused(status, refused))
          },
          onFailure: (error) => {
            done(this.#failed(error))
          },
        },
      )
    })
  }

  /** Handles the events that have arrived. Returns the end of the watch if one of them ends it. */
  #take(lines: JsonLines, bytes: Buffer): WatchEnd | undefined {
    let events: { type?: string; object?: unknown }[]
    try {
      events = lines.push(bytes) as typeof events
    } catch (error) {
      return this.#failed(error as Error)
    }
    let isChanged = false
    for (const { type, object } of events) {
      if (type === 'ERROR') {
        if (isChanged) this.#report()
        const { code } = object as { code?: number }
        // 410 Gone: the server no longer has the changes since the version of the list, so a new list is due.
        return code === 410 ? { end: 'expired' } : this.#refused(code ?? 500, object)
      }
      this.#failures = 0
      // A bookmark only shows that the server is alive.
      if (type === 'BOOKMARK') continue
      const changed = object as Followed
      if (type === 'DELETED') this.#objects.delete(changed.metadata.name)
      else this.#objects.set(changed.metadata.name, changed)
      isChanged = true
    }
    if (isChanged) this.#report()
    return undefined
  }

  #report(): void {
    if (!this.#isOver) this.#handler.onObjects([...this.#objects.values()])
  }

  #refused(status: number, body: unknown): WatchEnd {
    if (status === 410) return { end: 'expired' }
    const { connection, namespace } = this.#client
    const asked = { verb: 'watch', resource: this.#resource, namespace } as const
    const value: unknown = typeof body === 'string' ? jsonOr(body) : body
    return {
      end: 'failed',
      error: errorOfRefusal(
        connection.server,
        { ...asked, name: this.#selector.name },
        refusalOf(status, value),
      ),
    }
  }

  #failed(cause: Error): WatchEnd {
    const error =
      cause instanceof GoetheError
        ? cause
        : new GoetheError('GOETHE_UNAVAILABLE', `The watch broke off: ${cause.message}`, { cause })
    return { end: 'failed', error }
  }

  async #pause(): Promise<void> {
    const { connection, limits, random } = this.#client
    const delayMs = backoffMs(this.#failures - 1, random, pauseMsMax)
    const { ended, end } = startWait(connection.clock, delayMs)
    const stopLimit = limits.limit({ signal: this.#signal, onEnd: () => end() })
    await ended
    stopLimit()
  }
}

function jsonOr(text: string): unknown {
  try {
    return JSON.parse(text)
  } catch {
    return text
  }
}
