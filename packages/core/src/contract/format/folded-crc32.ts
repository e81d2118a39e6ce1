/**
 * A CRC-32 for large inputs, more than twice as fast as that of zlib in Node.js. Without it, batches and scans of
 * events of 1 KiB lose about a sixth of their rate.
 *
 * x^300 + x^155 + x^117 + x^89 + 1 is a multiple of the CRC's polynomial, also with x^16 in place of x. So a
 * word of 16 bytes can be cleared by adding it to four places up to 600 bytes later, and the CRC stays the same (the
 * method Chorba). A loop of WebAssembly clears all but the last bytes, and another CRC-32 reads only those. That rest
 * is short, because each slice of a block pays for it.
 */

/** Continues from `seed`, the CRC-32 of what came before. */
type Crc32 = (bytes: Uint8Array, seed: number) => number

/** Adds four words from `from` on to the word at `target`, and moves both on until `from` reaches `to`. */
type Fold = (from: number, to: number, target: number) => void

declare const WebAssembly: {
  Module: new (bytes: Uint8Array) => object
  Instance: new (module: object) => { exports: { fold: Fold; memory: { buffer: ArrayBuffer } } }
}

const wordBytes = 16
/** How far a word lies before each of the places to which it is added. */
const distances = [0, 89, 117, 155].map((exponent) => (300 - exponent) * 2)
const restBytes = Math.ceil(distances[0]! / wordBytes) * wordBytes

/** Fewer bytes are not worth the copy. */
export const foldedBytesMin = 3 * 1024
const stepBytesMax = 128 * 1024

/** The memory has zeros, the words of a step but the last ones, zeros again, and at `restAt` those last words. */
const restAt = restBytes + stepBytesMax
const pages = 3

/** Returns undefined if the runtime cannot run the loop. `plain` reads what is left. */
export function foldedCrc32(plain: Crc32): Crc32 | undefined {
  const exports = instantiate()
  if (exports === undefined) return undefined
  const { buffer } = exports.memory
  const memory = new Uint8Array(buffer)
  const view = new DataView(buffer)
  // The bytes behind the last whole word belong to the rest, which saves a call.
  const rests = Array.from(
    { length: wordBytes },
    (_, more) => new Uint8Array(buffer, restAt, restBytes + more),
  )
  const step = (bytes: Uint8Array, seed: number): number => {
    if (bytes.length < foldedBytesMin) return plain(bytes, seed)
    const cleared = (bytes.length & -wordBytes) - restBytes
    memory.set(bytes, restBytes)
    memory.copyWithin(restAt, restBytes + cleared, restBytes + bytes.length)
    memory.fill(0, restBytes + cleared, 2 * restBytes + cleared)
    // With the seed in the first word, the CRC begins at zero, and cleared words do not change it.
    view.setInt32(restBytes, view.getInt32(restBytes, true) ^ ~seed, true)
    exports.fold(0, cleared, restBytes)
    exports.fold(cleared, cleared + restBytes, restAt)
    return plain(rests[bytes.length % wordBytes]!, 0xffffffff)
  }
  return (bytes, seed) => {
    if (bytes.length <= stepBytesMax) return step(bytes, seed)
    let crc = seed
    for (let at = 0; at < bytes.length; at += stepBytesMax)
      crc = step(bytes.subarray(at, at + stepBytesMax), crc)
    return crc
  }
}

function instantiate(): InstanceType<typeof WebAssembly.Instance>['exports'] | undefined {
  try {
    return new WebAssembly.Instance(new WebAssembly.Module(moduleBytes())).exports
  } catch {
    return undefined
  }
}

/** The module in WebAssembly's binary format. */
function moduleBytes(): Uint8Array {
  const sized = (bytes: number[]): number[] => [bytes.length, ...bytes]
  const named = (name: string): number[] => sized(Array.from(name, (one) => one.charCodeAt(0)))
  const i32 = 0x7f
  // Each section has its id, its size and the number of its items. 0x60 begins a function type.
  const sections = {
    types: [1, ...sized([1, 0x60, ...sized([i32, i32, i32]), 0])],
    functions: [3, ...sized([1, 0])],
    memories: [5, ...sized([1, 0, pages])],
    exports: [7, ...sized([2, ...named('fold'), 0, 0, ...named('memory'), 2, 0])],
    code: [10, ...sized([1, ...sized([0, ...foldCode()])])],
  }
  // The module begins with '\0asm' and the version 1.
  return new Uint8Array([0, 0x61, 0x73, 0x6d, 1, 0, 0, 0, ...Object.values(sections).flat()])
}

/** The instructions of `Fold`. */
function foldCode(): number[] {
  const [from, to, target] = [0, 1, 2]
  // The opcodes are 0x20 local.get, 0x21 local.set, 0x41 i32.const, 0x6a i32.add, and 0xfd 0x00 v128.load. A load names
  // its alignment (2 to the 4) and its offset, in two bytes of LEB128.
  const get = (local: number): number[] => [0x20, local]
  const load = (local: number, offset: number): number[] => {
    return [...get(local), 0xfd, 0x00, 4, (offset & 0x7f) | 0x80, offset >> 7]
  }
  const advance = (local: number): number[] => [...get(local), 0x41, wordBytes, 0x6a, 0x21, local]
  const [loop, xor, store] = [
    [0x03, 0x40],
    [0xfd, 0x51],
    [0xfd, 0x0b, 4, 0],
  ]
  const [isLess, repeatIf, end] = [[0x49], [0x0d, 0], [0x0b]]
  const sum = distances.flatMap((distance) => [...load(from, restBytes - distance), ...xor])
  return [
    [loop, get(target), load(target, 0), sum, store],
    [advance(target), advance(from)],
    [get(from), get(to), isLess, repeatIf, end, end],
  ].flat(2)
}
