/** Stores the reports of one attempt of a step: the first at once, and later ones at growing intervals. */
import { systemClock } from '@goethe/core'
import { startWait } from '@goethe/core/internal/api'
import { unlessConflict } from '../journal/journal.js'
import { type Draft, draft, endTypes, runTag, withUse } from '../journal/stored-form.js'
import { storableValue } from '../values/value.js'
import { progressBytesMax } from '../limits.js'
import { progressIntervalMs, progressIntervalShare } from '../tuning.js'
import type { Scope } from './operation.js'

export class Progress {
  readonly #scope: Scope
  readonly #onError: (error: unknown) => void
  readonly #beganMs = performance.now()
  #unsent: Draft | undefined
  #sending: Promise<void> | undefined
  #endPause: (() => void) | undefined
  #isClosed = false

  constructor(scope: Scope, onError: (error: unknown) => void) {
    this.#scope = scope
    this.#onError = onError
  }

  report(given: unknown): void {
    const value = storableValue('A report of progress', given, progressBytesMax)
    if (this.#isClosed) return
    const { name, writer } = this.#scope
    this.#unsent = draft(writer.state.id, 'Progress', { name, value })
    this.#sending ??= this.#sendAll()
  }

  /** Stores the last report without its pause, so that it comes before the step's record. */
  async close(): Promise<void> {
    this.#isClosed = true
    this.#endPause?.()
    await this.#sending
  }

  async #sendAll(): Promise<void> {
    while (this.#unsent !== undefined) {
      const event = this.#unsent
      this.#unsent = undefined
      await this.#send(event).catch(this.#onError)
      if (!this.#isClosed) await this.#pause()
    }
    this.#sending = undefined
  }

  /** The condition keeps reports out of a run that was erased meanwhile. */
  async #send(event: Draft): Promise<void> {
    const { writer, signal, keepAlive } = this.#scope
    if (signal.aborted) return
    keepAlive()
    const { journal, state, view } = writer
    const unless = { match: { types: endTypes, tags: [runTag(state.id)] }, after: view.fence }
    await unlessConflict(journal.log.append(journal.topic, withUse(event, state.use), { unless }))
  }

  #pause(): Promise<void> {
    const ageMs = performance.now() - this.#beganMs
    const delayMs = Math.max(progressIntervalMs, ageMs * progressIntervalShare)
    const { ended, end } = startWait(systemClock(), delayMs, undefined, 'background')
    this.#endPause = end
    return ended
  }
}
