import { stat } from 'node:fs/promises'
import { type Readable, addAbortSignal } from 'node:stream'
import { unpacked } from './compression.js'
import { fileStreamOf } from './file-stream.js'
import { InputError } from '../input-error.js'

/** Bytes to read, unpacked if they were compressed. */
export interface Input extends AsyncIterable<Uint8Array> {
  /** The name of the input in messages. */
  readonly name: string
  /** The size of the file as it is, also if it is compressed. Undefined for a pipe. */
  readonly sizeBytes: number | undefined
  /** How many bytes of the file were read so far. */
  readonly bytesRead: number
}

export interface InputSource {
  /** Standard input. */
  readonly input: Readable
  readonly signal: AbortSignal
}

/** Opens a file, or standard input for `-`. Reading stops when the signal fires. */
export async function openInput(path: string, { input, signal }: InputSource): Promise<Input> {
  if (path === '-') return streamInput(signal, 'standard input', undefined, input)
  const info = await stat(path).catch((cause: NodeJS.ErrnoException) => {
    throw unreadable(path, cause)
  })
  if (info.isDirectory()) throw new InputError(`${path} is a directory, not a file`)
  const size = info.isFile() ? info.size : undefined
  return streamInput(signal, path, size, await fileStreamOf(path, info))
}

/** Returns the error for a file that cannot be read. */
export function unreadable(path: string, cause: NodeJS.ErrnoException): InputError {
  return cause.code === 'ENOENT'
    ? new InputError(`The file ${path} does not exist`, { fault: 'missing', cause })
    : new InputError(`${path} cannot be read: ${cause.message}`, { cause })
}

/** When the signal fires, this still yields what the stream has buffered, because a pipe cannot repeat it. */
function untilAborted(stream: Readable, signal: AbortSignal): AsyncIterable<Uint8Array> {
  const buffered: Uint8Array[] = []
  const keepBuffered = (): void => {
    for (let bytes = stream.readableLength; bytes > 0;) {
      const chunk = stream.read() as Uint8Array | null
      if (chunk === null) return
      buffered.push(chunk)
      bytes -= chunk.length
    }
  }
  signal.addEventListener('abort', keepBuffered)
  stream.once('close', () => signal.removeEventListener('abort', keepBuffered))
  const chunks: AsyncIterable<Uint8Array> = addAbortSignal(signal, stream)
  return (async function* () {
    try {
      yield* chunks
    } catch (error) {
      if (buffered.length > 0) yield Buffer.concat(buffered)
      throw error
    }
  })()
}

function streamInput(
  signal: AbortSignal,
  name: string,
  sizeBytes: number | undefined,
  stream: Readable,
): Input {
  const source = untilAborted(stream, signal)
  let bytesRead = 0
  async function* counted(): AsyncGenerator<Uint8Array> {
    for await (const chunk of source) {
      bytesRead += chunk.length
      yield chunk
    }
  }
  return {
    name,
    sizeBytes,
    get bytesRead() {
      return bytesRead
    },
    [Symbol.asyncIterator]: () => unpacked(counted(), name),
  }
}
