/** SHA-256 (FIPS 180-4) for short texts. The runtimes have no synchronous one in common. */

const primes: number[] = []
for (let number = 2; primes.length < 64; number++) {
  if (primes.every((prime) => number % prime !== 0)) primes.push(number)
}

const initialState = Int32Array.from(primes.slice(0, 8), (prime) => Math.sqrt(prime) * 2 ** 32)
const roundConstants = Int32Array.from(primes, (prime) => Math.cbrt(prime) * 2 ** 32)
const words = new Int32Array(64)

export function sha256(bytes: Uint8Array): Uint8Array {
  const state = initialState.slice()
  const { length } = bytes
  for (let begin = 0; begin < length + 9; begin += 64) {
    words.fill(0, 0, 16)
    for (let at = 0; at < 64 && begin + at <= length; at++) {
      const byte = begin + at < length ? bytes[begin + at]! : 0x80
      words[at >> 2]! |= byte << (24 - 8 * (at & 3))
    }
    if (begin + 64 >= length + 9) words[15] = 8 * length
    compress(state)
  }
  const hash = new Uint8Array(32)
  for (let at = 0; at < 32; at++) hash[at] = state[at >> 2]! >> (24 - 8 * (at & 3))
  return hash
}

/** The variables have the names of the standard. */
function compress(state: Int32Array): void {
  for (let at = 16; at < 64; at++) {
    const [far, near] = [words[at - 15]!, words[at - 2]!]
    const ofFar = rotated(far, 7) ^ rotated(far, 18) ^ (far >>> 3)
    const ofNear = rotated(near, 17) ^ rotated(near, 19) ^ (near >>> 10)
    words[at] = words[at - 16]! + ofFar + words[at - 7]! + ofNear
  }
  let [a, b, c, d] = [state[0]!, state[1]!, state[2]!, state[3]!]
  let [e, f, g, h] = [state[4]!, state[5]!, state[6]!, state[7]!]
  for (let at = 0; at < 64; at++) {
    const ofE = (rotated(e, 6) ^ rotated(e, 11) ^ rotated(e, 25)) + ((e & f) ^ (~e & g))
    const ofA = (rotated(a, 2) ^ rotated(a, 13) ^ rotated(a, 22)) + ((a & b) ^ (a & c) ^ (b & c))
    const sum = (h + ofE + roundConstants[at]! + words[at]!) | 0
    h = g
    g = f
    f = e
    e = (d + sum) | 0
    d = c
    c = b
    b = a
    a = (sum + ofA) | 0
  }
  const results = [a, b, c, d, e, f, g, h]
  for (let at = 0; at < 8; at++) state[at]! += results[at]!
}

function rotated(word: number, bits: number): number {
  return (word >>> bits) | (word << (32 - bits))
}
