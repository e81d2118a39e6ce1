/**
 * Finds and begins the workers whose programs use servers; see remote-workers.sql.
 *
 * A *program* is the user's code with the handlers. A *take* is its request for events. It `tellsBegun` if it reports
 * which events it has begun. `team` is the session that all workers of a consumer share.
 */
import { type AbortSignalLike, onAbort } from '@goethe/core/internal/api'
import type { Consumers } from '../consumer/consumers.js'
import { Stop } from '../consumer/wake-ups.js'
import { join } from '../consumer/join.js'
import type { LogContext } from '../context.js'
import type { Database } from '../database/database.js'
import type { FoundWorker, WorkerNames } from '../operations/remote.js'
import { CursorTimes } from './cursor-times.js'
import { RemoteWorker, type WorkerDefinition } from './remote-worker.js'
import { definitionOf, textOfDefinition } from './stored-definition.js'

type OnWarning = (message: string) => void

const uuid = /^[\da-f]{8}(-[\da-f]{4}){3}-[\da-f]{12}$/

export class RemoteWorkers {
  readonly times: CursorTimes
  readonly #database: Database
  readonly #consumers: Consumers

  /** @internal */
  constructor({ database, clock }: LogContext, consumers: Consumers) {
    this.times = new CursorTimes(clock)
    this.#database = database
    this.#consumers = consumers
  }

  async find(id: string, onWarning?: OnWarning): Promise<RemoteWorker | undefined> {
    if (!uuid.test(id)) return undefined
    return this.#workerOf(await this.#database.ask('find_remote_worker', { id }), onWarning)
  }

  /**
   * Finds the worker, or lets a new one join its consumer. Resolves to undefined if its program has left, or if the signal
   * fires while it waits to join.
   */
  async open(
    names: WorkerNames,
    definition: WorkerDefinition,
    signal: AbortSignalLike,
  ): Promise<RemoteWorker | undefined> {
    const { topic, consumer, options } = definition
    const { instance, program } = names
    const found = await this.#database.ask('find_remote_worker', { instance, program })
    if (found.hasProgramLeft && !names.reusesName) return undefined
    const known = this.#workerOf(found, options.onWarning)
    if (known !== undefined) return this.#withTellsBegun(known, definition)
    const stop = new Stop()
    // The first attempt to join always runs, so that a request which does not wait can get events.
    const joining = join(this.#consumers.contextOf(topic, consumer, options), names.instance, stop)
    if (signal.aborted) stop.stop()
    const joined = await joining.finally(onAbort(signal, () => stop.stop()))
    if (joined === undefined) return undefined
    const added = await this.#database.change('add_remote_worker', {
      ...names,
      team: joined.team,
      definition: textOfDefinition(definition),
    })
    const worker = this.#workerOf(added, options.onWarning)
    if (!added.hasProgramLeft) return worker
    await worker?.leave(0)
    return undefined
  }

  /** Keeps later requests of a program from beginning a worker. Returns its workers, which the caller must end. */
  async dismiss(program: string): Promise<RemoteWorker[]> {
    const ids = await this.#database.change('dismiss_program', { program })
    const workers = await Promise.all(ids.map((id) => this.find(id)))
    return workers.filter((worker) => worker !== undefined)
  }

  /** Only a take says whether its program reports what it begins, and another request may have begun the worker. */
  async #withTellsBegun(worker: RemoteWorker, definition: WorkerDefinition): Promise<RemoteWorker> {
    const { id, definition: stored } = worker.stored
    if (stored.tellsBegun || !definition.tellsBegun || this.#database.schemaVersion < 8)
      return worker
    const request = { id, definition: textOfDefinition(definition) }
    const changed = await this.#database.change('redefine_remote_worker', request)
    return this.#workerOf(changed, definition.options.onWarning) ?? worker
  }

  #workerOf(found: FoundWorker, onWarning: OnWarning = () => undefined): RemoteWorker | undefined {
    const { id, instance, team, lastNumber } = found
    if (id === null) return undefined
    const definition = definitionOf(found.definition)
    const { topic, consumer, options } = definition
    const context = this.#consumers.contextOf(topic, consumer, { ...options, onWarning })
    const hasEnded = found.hasEnded === true
    return new RemoteWorker(context, { id, instance, team, definition, lastNumber, hasEnded }, this)
  }
}
