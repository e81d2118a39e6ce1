/** The beginning of a stream, and the whole stream including this beginning. */
export interface LookedAhead {
  readonly start: Uint8Array
  readonly all: AsyncIterable<Uint8Array>
  /** True if the stream has ended, so that `start` is all of it. */
  readonly isWhole: boolean
}

/**
 * Reads a stream until `isEnough` accepts its beginning, and no further, because the next bytes of
 * a pipe may take long to arrive. If a signal stops the stream, `all` yields what has arrived, and then throws.
 */
export async function lookAhead(
  source: AsyncIterable<Uint8Array>,
  isEnough: (start: Uint8Array) => boolean,
): Promise<LookedAhead> {
  const chunks = source[Symbol.asyncIterator]()
  let start: Uint8Array = new Uint8Array(0)
  do {
    try {
      const next = await chunks.next()
      if (next.done) return { start, all: joined(start, chunks), isWhole: true }
      start = start.length === 0 ? next.value : Buffer.concat([start, next.value])
    } catch (error) {
      if ((error as Error).name !== 'AbortError' || start.length === 0) throw error
      const stopped = { next: () => Promise.reject(error as Error) }
      return { start, all: joined(start, stopped), isWhole: false }
    }
  } while (!isEnough(start))
  return { start, all: joined(start, chunks), isWhole: false }
}

/** Leaves out the first bytes of a stream. */
export async function* withoutFirst(
  bytes: number,
  source: AsyncIterable<Uint8Array>,
): AsyncGenerator<Uint8Array> {
  let left = bytes
  for await (const chunk of source) {
    const rest = chunk.subarray(left)
    left -= chunk.length - rest.length
    if (rest.length > 0) yield rest
  }
}

async function* joined(
  start: Uint8Array,
  rest: AsyncIterator<Uint8Array>,
): AsyncGenerator<Uint8Array> {
  try {
    if (start.length > 0) yield start
    for (let next = await rest.next(); !next.done; next = await rest.next()) yield next.value
  } finally {
    await rest.return?.()
  }
}
