/** Checks the arguments of `exportTo` and `importFrom`. */
import type { ByteSink, ExportOptions, ImportOptions } from '../api/upkeep-api.js'
import { ArgumentError } from '../errors.js'
import { checkOptions, checkSignal } from './arguments.js'
import { checkPoint } from './history-options.js'
import { pointOfText } from './history-point.js'
import { describeValue } from './names.js'

/** Throws ArgumentError for invalid options; returns the id after which the export starts. */
export function checkExport(options: ExportOptions): bigint {
  checkOptions(options, ['after', 'since', 'onDamage', 'onProgress', 'signal'])
  checkSignal(options.signal)
  if (options.since !== undefined) {
    if (options.after === undefined) return pointOfText(checkPoint('since', options.since))!.lastId
    throw new ArgumentError("Pass either 'after' or 'since', not both")
  }
  const { after = 0n } = options
  if (typeof after === 'bigint' && after >= 0n) return after
  throw new ArgumentError(
    `'after' must be the last id of an earlier export; got ${describeValue(after)}`,
  )
}

/** Throws ArgumentError for an invalid source or invalid options. */
export function checkImport(source: AsyncIterable<Uint8Array>, options: ImportOptions): void {
  checkOptions(options, ['onProgress', 'signal'])
  checkSignal(options.signal)
  if (typeof source !== 'object' || source === null || !(Symbol.asyncIterator in source)) {
    throw new ArgumentError(
      'An export must be read from an async iterable of bytes, such as ' +
        `createReadStream(path); got ${describeValue(source)}`,
    )
  }
}

/** The common interface of both kinds of sinks. */
export interface Output {
  write(chunk: Uint8Array): Promise<unknown>
  close(): Promise<unknown>
  abort(reason: unknown): Promise<unknown>
}

/** Throws ArgumentError for an invalid sink. */
export function outputOf(sink: ByteSink): Output {
  if (typeof sink === 'function') {
    return {
      write: async (chunk) => sink(chunk),
      close: () => Promise.resolve(),
      abort: () => Promise.resolve(),
    }
  }
  if (typeof sink === 'object' && sink !== null && typeof sink.getWriter === 'function') {
    const writer = sink.getWriter()
    return {
      write: (chunk) => writer.write(chunk),
      close: () => writer.close(),
      // If aborting the sink fails as well, the caller still gets the error that ended the export.
      abort: (reason) => writer.abort(reason).catch(() => undefined),
    }
  }
  throw new ArgumentError(
    'The sink of an export must be a function or a WritableStream, such as ' +
      `Writable.toWeb(createWriteStream(path)); got ${describeValue(sink)}`,
  )
}
