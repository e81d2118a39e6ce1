import type { LogEvent } from '@goethe/core'
import { type Drain, Reader, type ReaderBounds } from '@goethe/core/internal/read'
import type { ReadSource } from './read-source.js'

/** A reader whose `toArray` asks the server for all events at once, as an application does before each decision. */
export class RemoteReader<Event extends LogEvent> extends Reader<Event> {
  mayBeTorn = false
  readonly #open: () => ReadSource
  readonly #bounds: ReaderBounds
  readonly #loading = new Set<ReadSource>()

  constructor(open: () => ReadSource, bounds: ReaderBounds) {
    super(() => Promise.resolve(open()), bounds)
    this.#open = open
    this.#bounds = bounds
  }

  override async toArray(drain?: Drain): Promise<Event[]> {
    const source = this.#open()
    this.#loading.add(source)
    try {
      const takesAll = this.#bounds.limit === Infinity
      const events = (takesAll ? await source.load() : undefined) as Event[] | undefined
      if (events !== undefined) return events
      // A read that a trim has overtaken begins again with a new source.
      const unused = [source]
      const reader = new Reader<Event>(
        ({ hasEventOf }) =>
          Promise.resolve(Object.assign(unused.pop() ?? this.#open(), { hasEventOf })),
        this.#bounds,
      )
      return await reader.toArray(drain)
    } finally {
      this.mayBeTorn ||= source.mayBeTorn
      this.#loading.delete(source)
      void source.close()
    }
  }

  override async close(): Promise<void> {
    await Promise.all([super.close(), ...Array.from(this.#loading, (source) => source.close())])
  }
}
