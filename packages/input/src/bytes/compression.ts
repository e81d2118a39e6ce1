/**
 * Recognises compressed input by its first bytes, and unpacks the formats that Node.js supports.
 */
import { CompressionDamage, fromGzip, fromZstandard } from './decompressor.js'
import { lookAhead } from './look-ahead.js'
import { InputError } from '../input-error.js'
import { formatOfName } from '../input-format.js'

interface Compression {
  readonly name: string
  /** The first bytes of each file in this format. */
  readonly signature: readonly number[]
  /** Unpacks the format, if Node.js supports it. */
  readonly unpack?: (packed: AsyncIterable<Uint8Array>) => AsyncIterable<Uint8Array>
  /** The command that unpacks the format outside this program. */
  readonly command: string
  /** Further advice for the user. */
  readonly hint?: string
}

const zstandard: Omit<Compression, 'signature'> = {
  name: 'Zstandard',
  unpack: fromZstandard,
  // Without --long, zstd refuses a large window too.
  command: 'zstd -dc --long=31',
}

/** Why zlib refuses a file that may be sound, by the code of its error. */
const refusals: Readonly<Record<string, { reason: string; command?: string }>> = {
  ZSTD_error_frameParameter_windowTooLarge: {
    reason: 'a window of more than 128 MiB, which needs more memory than this command allows',
  },
  ZSTD_error_dictionary_wrong: {
    reason: 'a dictionary, which this command does not have',
    command: `${zstandard.command} -D DICTIONARY`,
  },
}

const compressions: readonly Compression[] = [
  {
    name: 'gzip',
    signature: [0x1f, 0x8b],
    unpack: fromGzip,
    command: 'gzip -dc',
  },
  { signature: [0x28, 0xb5, 0x2f, 0xfd], ...zstandard },
  // A file may begin with a skippable frame, as those of pzstd do. Such frames have 16 magic numbers.
  ...Array.from({ length: 16 }, (_, low) => ({
    signature: [0x50 + low, 0x2a, 0x4d, 0x18],
    ...zstandard,
  })),
  { name: 'xz', signature: [0xfd, 0x37, 0x7a, 0x58, 0x5a, 0x00], command: 'xz -dc' },
  ...Array.from({ length: 9 }, (_, level) => ({
    name: 'bzip2',
    // 'BZh', a digit from 1 to 9 for the block size, and then the digits of π.
    signature: [0x42, 0x5a, 0x68, 0x31 + level, 0x31, 0x41, 0x59, 0x26, 0x53, 0x59],
    command: 'bzip2 -dc',
  })),
  { name: 'LZ4', signature: [0x04, 0x22, 0x4d, 0x18], command: 'lz4 -dc' },
  {
    name: 'a zip archive',
    signature: [0x50, 0x4b, 0x03, 0x04],
    command: 'unzip -p',
    hint: '; save a spreadsheet as CSV',
  },
]

/** Yields the input, unpacked if it is compressed. Messages call it `name`. */
export async function* unpacked(
  source: AsyncIterable<Uint8Array>,
  name: string,
): AsyncGenerator<Uint8Array> {
  const { start, all } = await lookAhead(source, (bytes) => {
    return !compressions.some(({ signature }) => isPartOf(bytes, signature))
  })
  const compression = compressions.find(({ signature }) => beginsWith(start, signature))
  if (compression === undefined) yield* all
  else yield* unpackedBy(compression, all, name)
}

async function* unpackedBy(
  { name: kind, unpack, command, hint = '' }: Compression,
  packed: AsyncIterable<Uint8Array>,
  name: string,
): AsyncGenerator<Uint8Array> {
  // A pipe has no name from which the format would follow.
  const format = formatOfName(name)
  const rest = `goethe …${format === 'auto' ? '' : ` --format ${format}`}`
  const adviceWith = (unpacker: string): string =>
    `Unpack it first, and name - as the file: \`${unpacker} FILE | ${rest}\`${hint}`
  if (unpack === undefined) {
    throw new InputError(`${name} is compressed (${kind}), which this command cannot unpack`, {
      advice: adviceWith(command),
    })
  }
  try {
    yield* unpack(packed)
  } catch (cause) {
    if (!(cause instanceof CompressionDamage)) throw cause
    const refusal = refusals[(cause.cause as NodeJS.ErrnoException | undefined)?.code ?? '']
    if (refusal !== undefined) {
      throw new InputError(`${name} is compressed (${kind}) with ${refusal.reason}`, {
        advice: adviceWith(refusal.command ?? command),
        cause,
      })
    }
    throw new InputError(`${name} is damaged or incomplete: ${cause.message}`, { cause })
  }
}

function beginsWith(bytes: Uint8Array, signature: readonly number[]): boolean {
  return signature.every((byte, index) => bytes[index] === byte)
}

/** Whether more bytes could complete the signature. */
function isPartOf(bytes: Uint8Array, signature: readonly number[]): boolean {
  return (
    bytes.length < signature.length &&
    signature.slice(0, bytes.length).every((byte, index) => bytes[index] === byte)
  )
}
