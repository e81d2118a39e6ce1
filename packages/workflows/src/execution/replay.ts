/**
 * One call of a workflow's function. It hands the function one outcome at a time, in the order of the journal, and lets
 * it react before the next. So the function takes the same path in each replay, also through `Promise.race`.
 */
import { nextTurn } from '@goethe/core/internal'
import { checkName } from '../checks.js'
import { type StoredError, errorOf, stoppage } from '../errors.js'
import type { RunState } from '../journal/run-state.js'
import type { RunData } from '../journal/stored-form.js'
import { storableValue } from '../values/value.js'
import { operationsMax } from '../limits.js'
import type { Operation } from './operation.js'
import type { Open } from './run-object.js'

export interface OpenOperation {
  readonly name: string
  readonly operation: Operation
  readonly resolve: (value: unknown) => void
  readonly reject: (error: unknown) => void
}

/** How the call has ended: it has returned, it has thrown, or it cannot go on. */
export type Ending = { value: unknown } | { thrown: unknown } | { stop: StoredError }

/** Calls the function of a workflow with a run that opens its operations here. */
export type Call = (open: Open) => unknown

export class Replay {
  /** The operations whose outcomes the function has not got yet. */
  readonly open = new Map<string, OpenOperation>()
  ending: Ending | undefined
  readonly #state: () => RunState
  readonly #names = new Set<string>()
  readonly #counts = new Map<string, number>()
  readonly #sources = new Map<unknown, string>()
  /** The operations that have failed since the function last opened one. */
  #lastFailures: string[] = []
  #isReacting = false

  constructor(state: () => RunState) {
    this.#state = state
  }

  /** If the run only waits, its promise never settles. So no `catch` or `finally` sees a pause. */
  async begin(call: Call): Promise<void> {
    const callAndCheck = async (): Promise<unknown> =>
      storableValue(
        'The result of a workflow',
        await call((name, create) => this.#open(name, create)),
      )
    await this.#react(() => {
      callAndCheck().then(
        (value) => (this.ending ??= { value }),
        (thrown: unknown) => (this.ending ??= { thrown }),
      )
    })
  }

  /** Delivers the stored outcomes, until the function has ended or needs one that the journal lacks. */
  async catchUp(): Promise<void> {
    for (let next = this.#nextStored(); next && !this.ending; next = this.#nextStored()) {
      await this.deliver(next)
    }
    if (this.open.size > 0) return
    this.stop(
      'The function awaits something that is no operation of its run; move that into a step',
    )
  }

  async deliver({ name, value, error, isCancelled }: RunData['Done']): Promise<void> {
    const { operation, resolve, reject } = this.open.get(name)!
    this.open.delete(name)
    await this.#react(() => {
      if (error === undefined) return resolve(operation.revive ? operation.revive(value) : value)
      const thrown = errorOf(error)
      if (!isCancelled) {
        this.#sources.set(thrown, name)
        this.#lastFailures.push(name)
      }
      reject(thrown)
    })
  }

  hasReached(name: string): boolean {
    return this.#names.has(name)
  }

  stop(message: string): void {
    this.ending ??= { stop: stoppage(message) }
  }

  /** The operations that a retry must repeat: those behind the function's error, and failures that it has not seen. */
  culpritsOf(thrown: unknown): string[] {
    const errors = new Set([thrown])
    for (const error of errors) {
      if (error instanceof AggregateError) for (const part of error.errors) errors.add(part)
      if (error instanceof Error) errors.add(error.cause)
    }
    const causes = [...errors].flatMap((error) => this.#sources.get(error) ?? [])
    const unseen = [...this.open.keys()].filter((name) => {
      const done = this.#state().operations.get(name)?.done
      return done?.error !== undefined && !done.isCancelled
    })
    return [...new Set([...causes, ...this.#lastFailures, ...unseen])]
  }

  async #react(cause: () => void): Promise<void> {
    this.#isReacting = true
    cause()
    await nextTurn()
    this.#isReacting = false
  }

  #open(given: string, create: () => Operation): Promise<never> {
    const outcome = new Promise<unknown>((resolve, reject) => {
      checkName(given)
      const operation = create()
      const name = this.#uniqueName(given)
      const problem = this.#problemWith(name, operation)
      if (problem !== undefined) return this.stop(problem)
      this.#lastFailures = []
      this.open.set(name, { name, operation, resolve, reject })
    })
    // The function may await it later, or never if it has lost a race.
    outcome.catch(() => undefined)
    return outcome as Promise<never>
  }

  #uniqueName(given: string): string {
    let count = this.#counts.get(given) ?? 1
    let name = given
    while (this.#names.has(name)) name = `${given}~${++count}`
    this.#counts.set(given, count)
    this.#names.add(name)
    return name
  }

  #problemWith(name: string, { kind }: Operation): string | undefined {
    if (!this.#isReacting) {
      return `The function began '${name}' inside a step, or after it had awaited something that is no operation of its run`
    }
    if (this.#names.size > operationsMax) {
      return `A run can have at most ${operationsMax} operations; divide the work among children, or continue in a new run`
    }
    const stored = this.#state().operations.get(name)?.kind ?? kind
    if (stored === kind) return undefined
    return `The code no longer fits this run: '${name}' was stored by ${stored}(), but is now used by ${kind}(). Give it a new name, and retry the run`
  }

  #nextStored(): RunData['Done'] | undefined {
    const { operations } = this.#state()
    const stored = [...this.open.keys()].flatMap((name) => operations.get(name)?.done ?? [])
    return stored.length === 0
      ? undefined
      : stored.reduce((one, other) => (one.id < other.id ? one : other))
  }
}
