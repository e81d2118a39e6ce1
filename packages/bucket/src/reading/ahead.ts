const downloadsMax = 16
const bytesMax = 16 * 1024 * 1024

export interface Download<Result> {
  /** About how many bytes the result has. */
  readonly bytes: number
  run(): Promise<Result>
}

/** Yields the results in their order, while the next few downloads run. */
export async function* ahead<Result>(
  downloads: Iterable<Download<Result>>,
): AsyncGenerator<Result, void, undefined> {
  const running: { bytes: number; result: Promise<Result> }[] = []
  let bytes = 0
  for (const download of downloads) {
    const result = download.run()
    result.catch(() => undefined)
    running.push({ bytes: download.bytes, result })
    bytes += download.bytes
    while (running.length >= downloadsMax || (bytes > bytesMax && running.length > 1)) {
      const first = running.shift()!
      bytes -= first.bytes
      yield await first.result
    }
  }
  while (running.length > 0) yield await running.shift()!.result
}
