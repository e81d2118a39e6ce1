/** Tells the callers of `result` when their runs end. They share one live reader, which exists while they wait. */
import { type AbortSignalLike, ArgumentError, type EventReader, systemClock } from '@goethe/core'
import { onAbort } from '@goethe/core/internal/api'
import { abortedError } from '@goethe/core/internal/basics'
import { errorOf } from '../errors.js'
import type { Journal } from '../journal/journal.js'
import { type End, outcomeOf } from '../journal/run-state.js'
import { endTypes, entryOf, runIdOf } from '../journal/stored-form.js'
import { localResultMs } from '../tuning.js'
import { copyOfValue } from '../values/value.js'
import { findRun } from './find-run.js'

interface Request {
  readonly signal?: AbortSignalLike | undefined
  /** The workflow that the caller expects. */
  readonly workflow?: string | undefined
  /** The id of the start, if the caller has just stored it. It then need not look for an earlier end. */
  readonly startId?: bigint | undefined
}

interface LiveReader {
  readonly ends: EventReader
  /** The reader has yet to report all ends after this id. */
  position: bigint
}

export class Results {
  /** The workers that report their ends to this object directly. */
  localWorkers = 0
  readonly #journal: Journal
  readonly #callers = new Map<string, Set<Caller>>()
  #reader: Promise<LiveReader> | undefined

  constructor(journal: Journal) {
    this.#journal = journal
  }

  /** Returns the value of the run, or throws its error. */
  async of(id: string, request: Request): Promise<unknown> {
    const { signal } = request
    if (signal?.aborted) throw abortedError(signal)
    const caller = new Caller()
    const callers = this.#callers.getOrInsert(id, new Set()).add(caller)
    const stopListening = signal && onAbort(signal, () => caller.fail(abortedError(signal)))
    try {
      const { value, error } = outcomeOf(await this.#endOf(id, caller, request))
      if (error !== undefined) throw errorOf(error)
      return copyOfValue(value)
    } finally {
      stopListening?.()
      callers.delete(caller)
      if (callers.size === 0) this.#callers.delete(id)
      if (this.#callers.size === 0) this.#stopReading()
    }
  }

  report(id: string, end: End): void {
    for (const caller of this.#callers.get(id) ?? []) caller.hear(end)
  }

  async #endOf(id: string, caller: Caller, { workflow, startId }: Request): Promise<End> {
    caller.knownUpTo = startId ?? 0n
    const look = async (): Promise<End | undefined> => {
      const run = await findRun(this.#journal, id)
      const actual = run.started?.data?.workflow ?? workflow
      if (workflow !== undefined && actual !== workflow) {
        throw new ArgumentError(
          `Run '${id}' belongs to the workflow '${actual}', not to '${workflow}'`,
        )
      }
      caller.knownUpTo = run.lastPosition
      return run.end
    }
    if (this.localWorkers > 0 && this.#reader === undefined) {
      const end =
        (startId === undefined ? await look() : undefined) ?? (await caller.end(localResultMs))
      if (end !== undefined) return end
    }
    const { position } = await (this.#reader ??= this.#startReading())
    const mayHaveMissedEnd = startId === undefined || position > startId
    return (mayHaveMissedEnd ? await look() : undefined) ?? (await caller.end())!
  }

  #startReading(): Promise<LiveReader> {
    const { log, topic } = this.#journal
    const opening = log.seek(topic, 'end', { consistency: 'linearizable' }).then((last) => {
      const from = { after: last?.id ?? 0n }
      const ends = this.#journal.read({ match: { types: endTypes }, from, follow: true })
      return { ends, position: from.after }
    })
    opening
      .then(async (reader) => {
        for await (const event of reader.ends) {
          reader.position = event.id
          this.report(runIdOf(event)!, entryOf(event) as End)
        }
      })
      .catch((error: unknown) => {
        if (this.#reader !== opening) return
        this.#reader = undefined
        for (const callers of this.#callers.values())
          for (const caller of callers) caller.fail(error)
      })
    return opening
  }

  #stopReading(): void {
    // No caller is left who could hear of an error.
    this.#reader?.then(({ ends }) => ends.close()).catch(() => undefined)
    this.#reader = undefined
  }
}

/** One call of `result`. */
class Caller {
  /** An end up to this id is outdated: the run was retried or started anew since. */
  knownUpTo = 0n
  #heard: End | undefined
  #failure: { readonly error: unknown } | undefined
  #wake: (() => void) | undefined

  hear(end: End): void {
    if (this.#heard === undefined || end.id > this.#heard.id) this.#heard = end
    if (end.id > this.knownUpTo) this.#wake?.()
  }

  fail(error: unknown): void {
    this.#failure ??= { error }
    this.#wake?.()
  }

  /** Resolves to undefined only after the timeout. */
  async end(timeoutMs?: number): Promise<End | undefined> {
    if (this.#failure === undefined && this.#newEnd() === undefined) {
      let cancelTimer: (() => void) | undefined
      await new Promise<void>((resolve) => {
        this.#wake = resolve
        if (timeoutMs !== undefined) cancelTimer = systemClock().setTimer(resolve, timeoutMs)
      })
      cancelTimer?.()
    }
    if (this.#failure !== undefined) throw this.#failure.error
    return this.#newEnd()
  }

  #newEnd(): End | undefined {
    return this.#heard !== undefined && this.#heard.id > this.knownUpTo ? this.#heard : undefined
  }
}
