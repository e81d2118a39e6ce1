const space = 0x20
const quote = 0x22
const backslash = 0x5c
const openArray = 0x5b
const closeArray = 0x5d
const openObject = 0x7b
const closeObject = 0x7d

/** Finds where a JSON object, array or string ends, one byte at a time. It does not check the value. */
export class JsonValueEnd {
  inString = false
  /** The size of the unfinished value, without the white space between its tokens. */
  compactBytes = 0
  /** The number of open objects and arrays. */
  depth = 0
  #escaped = false

  /** Takes each byte of a value, from its first one on. Returns true for the last one. */
  isAt(byte: number): boolean {
    if (this.inString || byte > space) this.compactBytes++
    if (this.inString) {
      if (this.#escaped) this.#escaped = false
      else if (byte === backslash) this.#escaped = true
      else if (byte === quote) this.inString = false
    } else if (byte === quote) this.inString = true
    else if (byte === openObject || byte === openArray) this.depth++
    else if (byte === closeObject || byte === closeArray) this.depth--
    if (this.depth !== 0 || this.inString) return false
    this.compactBytes = 0
    return true
  }
}
