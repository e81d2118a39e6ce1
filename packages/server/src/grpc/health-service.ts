/**
 * grpc.health.v1: tells load balancers whether they can send requests here, like `/readyz` over
 * HTTP. Callers need no credentials, because health checkers have none.
 */
import {
  type Server,
  type ServerUnaryCall,
  type ServerWritableStream,
  type sendUnaryData,
  status as grpcStatus,
} from '@grpc/grpc-js'
import {
  type HealthCheckResponse,
  HealthCheckResponseSchema,
  HealthListResponseSchema,
  ServingStatus,
  create,
  eventLogMethods,
  healthMethods,
  legacyMethods,
} from '@goethe/protocol'
import { servesReads } from '../store/log-store.js'
import type { ServerContext } from '../server-context.js'
import { endOnStop } from './end-on-stop.js'
import { methodDefinition } from './method-definition.js'

/** How often the server checks the store while a watcher is connected. */
const watchIntervalMs = 1000

interface Request {
  readonly service: string
}
type Watcher = ServerWritableStream<Request, HealthCheckResponse>

/** Adds the health service, which reports on each service and, as '', on the whole server. */
export function addHealthService(server: Server, context: ServerContext): void {
  const health = new Health(context)
  server.addService(
    {
      check: methodDefinition(healthMethods.check),
      watch: methodDefinition(healthMethods.watch),
      list: methodDefinition(healthMethods.list),
    },
    {
      check: ({ request }: ServerUnaryCall<Request, unknown>, callback: sendUnaryData<unknown>) => {
        const status = health.statusOf(request.service)
        if (status !== undefined) return callback(null, responseOf(status))
        callback({ code: grpcStatus.NOT_FOUND, details: `There is no service ${request.service}` })
      },
      watch: (watcher: Watcher) => {
        health.watch(watcher)
      },
      list: (_call: unknown, callback: sendUnaryData<unknown>) => {
        callback(null, create(HealthListResponseSchema, { statuses: health.statuses() }))
      },
    },
  )
}

class Health {
  readonly #context: ServerContext
  readonly #services: ReadonlySet<string>
  readonly #watchers = new Set<Watcher>()
  #status: ServingStatus
  #hasTimer = false

  constructor(context: ServerContext) {
    this.#context = context
    const services = ['', serviceOf(eventLogMethods.append)]
    if (context.config.legacy) services.push(serviceOf(legacyMethods.produce))
    this.#services = new Set(services)
    this.#status = servingStatusOf(context)
    // Registered before any watcher's `endOnStop`, so watchers get NOT_SERVING before their end.
    context.stopping.addEventListener('abort', () => {
      this.#refresh()
    })
  }

  /** Returns undefined for a service that the server does not have. */
  statusOf(service: string): ServingStatus | undefined {
    this.#refresh()
    return this.#services.has(service) ? this.#status : undefined
  }

  statuses(): Record<string, HealthCheckResponse> {
    this.#refresh()
    const response = responseOf(this.#status)
    return Object.fromEntries([...this.#services].map((service) => [service, response]))
  }

  /** Sends a caller the present status of a service, and each change of it. */
  watch(watcher: Watcher): void {
    const status = this.statusOf(watcher.request.service)
    watcher.write(responseOf(status ?? ServingStatus.SERVICE_UNKNOWN))
    this.#watchers.add(watcher)
    watcher.once('cancelled', () => this.#watchers.delete(watcher))
    this.#scheduleRefresh()
    endOnStop(watcher, this.#context.stopping)
  }

  /** Checks the store, and tells the watchers if the status has changed. */
  #refresh(): void {
    const status = servingStatusOf(this.#context)
    if (status === this.#status) return
    this.#status = status
    for (const watcher of this.#watchers) {
      if (this.#services.has(watcher.request.service)) watcher.write(responseOf(status))
    }
  }

  /** Starts one timer for all watchers, however often they come and go while it runs. */
  #scheduleRefresh(): void {
    if (this.#hasTimer) return
    this.#hasTimer = true
    const again = (): void => {
      this.#hasTimer = false
      if (this.#watchers.size === 0 || this.#context.stopping.aborted) return
      this.#refresh()
      this.#scheduleRefresh()
    }
    this.#context.clock.setTimer(again, watchIntervalMs, 'background')
  }
}

/**
 * A log that refuses writes for a while is still served: readers are not affected, and each refusal
 * tells writers when to retry.
 */
function servingStatusOf({ stopping, storeState }: ServerContext): ServingStatus {
  const isServing = !stopping.aborted && servesReads(storeState())
  return isServing ? ServingStatus.SERVING : ServingStatus.NOT_SERVING
}

function responseOf(status: ServingStatus): HealthCheckResponse {
  return create(HealthCheckResponseSchema, { status })
}

function serviceOf({ path }: { path: string }): string {
  return path.slice(1, path.lastIndexOf('/'))
}
