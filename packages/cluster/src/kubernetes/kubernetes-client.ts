/** A small client of the Kubernetes API, with only the calls that a Goethe cluster needs. */
import { type AbortSignalLike, type Clock, type GoetheError, systemClock } from '@goethe/core'
import { checkNumber } from '@goethe/core/internal/arguments'
import { CallLimits } from '../call-limits.js'
import { ApiConnection, type ApiResult } from './api-connection.js'
import { type Asked, errorOfRefusal, isAbsence, refusalOf } from './api-error.js'
import type { ClusterAccess } from './cluster-access.js'
import { type KubernetesObject, type Resource, type Selector, pathOf, queryOf } from './resource.js'

export interface KubernetesClientOptions {
  /** Default: the clock of the system. */
  clock?: Clock
  /**
   * Returns a random number from 0 up to, but not including, 1, for the jitter of retries. Default:
   * Math.random.
   */
  random?: () => number
  /** Timeout of a call, in milliseconds. Default: 5,000. */
  timeoutMs?: number
}

/**
 * The outcome of an attempt to write an object.
 *
 * - `conflict`: the object has changed, already exists, or does not exist.
 * - `failed`: nothing was written.
 * - `unknown`: there was no answer, or one that does not tell whether the object was written.
 */
export type WriteOutcome<Written> =
  | { readonly outcome: 'written'; readonly object: Written }
  | { readonly outcome: 'conflict' }
  | { readonly outcome: 'failed'; readonly error: GoetheError }
  | { readonly outcome: 'unknown'; readonly error: GoetheError }

interface ObjectList<Listed> {
  readonly items: readonly Listed[]
  /** The version of the list, from which a watch can continue. */
  readonly resourceVersion: string
}

type Shared = Pick<KubernetesClient, 'namespace' | 'random' | 'timeoutMs' | 'connection'>

export class KubernetesClient {
  readonly namespace: string
  readonly connection: ApiConnection
  readonly random: () => number
  /** Timeout of a call, in milliseconds. */
  readonly timeoutMs: number
  /** Ends calls by timeout, signal or `close`. */
  readonly limits: CallLimits
  readonly #isScope: boolean

  private constructor({ namespace, random, timeoutMs, connection }: Shared, isScope: boolean) {
    this.namespace = namespace
    this.connection = connection
    this.random = random
    this.timeoutMs = timeoutMs
    this.limits = new CallLimits(connection.clock, `The API server at ${connection.server}`)
    this.#isScope = isScope
  }

  static open(access: ClusterAccess, options: KubernetesClientOptions = {}): KubernetesClient {
    const { namespace } = access
    const { clock = systemClock(), random = Math.random } = options
    const timeoutMs = checkNumber('timeoutMs', options.timeoutMs, { default: 5000, min: 1 })
    const connection = new ApiConnection(access, clock, timeoutMs)
    return new KubernetesClient({ namespace, random, timeoutMs, connection }, false)
  }

  /** Returns another client that shares the connections. Closing it ends only its own calls. */
  scope(): KubernetesClient {
    return new KubernetesClient(this, true)
  }

  /**
   * Reads an object from the API server's store, not from a cache. Resolves to undefined if it does
   * not exist.
   */
  async get<Read extends KubernetesObject>(
    resource: Resource,
    name: string,
    signal?: AbortSignalLike,
  ): Promise<Read | undefined> {
    const path = pathOf(resource, this.namespace, name)
    const result = await this.connection.call({ method: 'GET', path }, this.limits, signal)
    if (result.status === 404 && isAbsence(refusalOf(404, result.body), name)) return undefined
    return this.#answer(result, { verb: 'get', resource, namespace: this.namespace, name }) as Read
  }

  /** Reads all selected objects from the API server's store, not from a cache. */
  async list<Listed extends KubernetesObject>(
    resource: Resource,
    selector: Selector,
    signal?: AbortSignalLike,
  ): Promise<ObjectList<Listed>> {
    const path = pathOf(resource, this.namespace) + queryOf(selector)
    const result = await this.connection.call({ method: 'GET', path }, this.limits, signal)
    const asked: Asked = { verb: 'list', resource, namespace: this.namespace, name: selector.name }
    const list = this.#answer(result, asked) as {
      items?: Listed[] | null
      metadata?: { resourceVersion?: string }
    }
    return { items: list.items ?? [], resourceVersion: list.metadata?.resourceVersion ?? '' }
  }

  /** Creates an object. The outcome is `conflict` if one with this name exists. */
  async create<Written extends KubernetesObject>(
    resource: Resource,
    object: Written,
  ): Promise<WriteOutcome<Written>> {
    const path = pathOf(resource, this.namespace)
    const result = await this.connection.call({ method: 'POST', path, body: object }, this.limits)
    const { name } = object.metadata
    return this.#written(result, { verb: 'create', resource, namespace: this.namespace, name })
  }

  /** Replaces an object if it still has the `resourceVersion` of `object`. */
  async replace<Written extends KubernetesObject>(
    resource: Resource,
    object: Written,
  ): Promise<WriteOutcome<Written>> {
    const { name } = object.metadata
    const path = pathOf(resource, this.namespace, name)
    const result = await this.connection.call({ method: 'PUT', path, body: object }, this.limits)
    return this.#written(result, { verb: 'update', resource, namespace: this.namespace, name })
  }

  /**
   * Ends all calls and watches. Closes the connections, unless this is a scope of another client.
   */
  async close(): Promise<void> {
    this.limits.close()
    if (!this.#isScope) await this.connection.close()
  }

  #answer(result: ApiResult, asked: Asked): unknown {
    if (result.status === undefined) throw result.error
    if (isObject(result)) return result.body
    throw this.#error(result.status, result.body, asked)
  }

  #written<Written>(result: ApiResult, asked: Asked): WriteOutcome<Written> {
    if (result.status === undefined) {
      return { outcome: result.wasSent ? 'unknown' : 'failed', error: result.error }
    }
    const { status, body } = result
    if (isObject(result)) return { outcome: 'written', object: body as Written }
    const refusal = refusalOf(status, body)
    const isConflict =
      asked.verb === 'create'
        ? refusal.reason === 'AlreadyExists'
        : refusal.reason === 'Conflict' || isAbsence(refusal, asked.name ?? '')
    if (isConflict) return { outcome: 'conflict' }
    const error = this.#error(status, body, asked)
    // A server that stops, or that times out on its own store, does not know the outcome either.
    return { outcome: status >= 400 && status < 500 ? 'failed' : 'unknown', error }
  }

  #error(status: number, body: unknown, asked: Asked): GoetheError {
    return errorOfRefusal(this.connection.server, asked, refusalOf(status, body))
  }
}

/**
 * Returns true for a successful answer with an object. Other successful answers do not come from an
 * API server.
 */
function isObject({ status, body }: { status: number; body: unknown }): boolean {
  return status >= 200 && status < 300 && typeof body === 'object' && body !== null
}
