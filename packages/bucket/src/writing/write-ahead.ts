/** With `durability: 'bucket'`: uploads each write first, and only then gives it to the source. */
import type { GoetheError } from '@goethe/core'
import { Changes, type Operation } from '../format/changes.js'
import { asGoetheError } from '../jobs.js'
import type { Reached } from '../reading/chain-reader.js'
import type { Uploads } from './uploads.js'
import { bucketError } from '../objects/bucket-error.js'

export interface WriteAheadHost {
  apply(operations: readonly Operation[], reached: Reached): Promise<void>
  /** Repeats the work until it succeeds, or fails for good. */
  persist(work: () => Promise<void>): Promise<void>
  /** Called after a write has failed. */
  fail(error: GoetheError): void
}

interface Gathered {
  readonly batches: (readonly Operation[])[]
  readonly written: Promise<void>
}

export class WriteAhead {
  readonly #uploads: Pick<Uploads<unknown>, 'writeAhead'>
  readonly #host: WriteAheadHost
  #gathered: Gathered | undefined
  #failure: GoetheError | undefined

  constructor(uploads: Pick<Uploads<unknown>, 'writeAhead'>, host: WriteAheadHost) {
    this.#uploads = uploads
    this.#host = host
  }

  /** Batches that arrive during an upload share the next one. */
  write(operations: readonly Operation[]): Promise<void> {
    this.#gathered ??= this.#gather()
    this.#gathered.batches.push(operations)
    return this.#gathered.written
  }

  #gather(): Gathered {
    const host = this.#host
    const batches: (readonly Operation[])[] = []
    let isSent = false
    const take = (): Changes => {
      this.#gathered = undefined
      if (this.#failure !== undefined) throw this.#failure
      const changes = new Changes()
      for (const batch of batches) changes.add(batch)
      isSent = true
      return changes
    }
    const apply = (reached: Reached): Promise<void> => host.apply(batches.flat(), reached)
    const written = this.#uploads.writeAhead(take, apply, host.persist).catch((cause: unknown) => {
      const error = asGoetheError(cause)
      // The source lacks an upload that the bucket may have, so no write may follow it.
      this.#failure ??= error
      host.fail(error)
      if (!isSent || error.code === 'GOETHE_FENCED') throw error
      const message = `${error.message}. The bucket may have this write: open the log again to find out`
      throw bucketError('GOETHE_OUTCOME_UNKNOWN', message, { cause: error })
    })
    return { batches, written }
  }
}
