const lineFeed = 0x0a
const space = 0x20
const quote = 0x22
const backslash = 0x5c
const openArray = 0x5b
const closeArray = 0x5d
const openObject = 0x7b
const closeObject = 0x7d

/**
 * Finds where one JSON object, array or string ends. It does not check the value. The tokenizers of libraries decode and
 * keep each string, also those that a reader passes over, and they take longer than this and `JSON.parse` together.
 */
export class JsonValueEnd {
  inString = false
  /** The white space between its tokens so far. */
  spaceBytes = 0
  lineFeeds = 0
  /** The most objects and arrays that have been open at once. */
  levels = 0
  #depth = 0
  #isEscaped = false

  /**
   * Takes the next bytes of the value, and returns the index after its last one, or -1 if it goes on. A line that ends
   * within a string ends the value too, because it would turn the strings of the next lines inside out.
   */
  find(bytes: Uint8Array, start: number): number {
    for (let at = start; at < bytes.length; at++) {
      const byte = bytes[at]!
      if (this.inString) {
        if (byte === lineFeed) return at
        if (this.#isEscaped) this.#isEscaped = false
        else if (byte === backslash) this.#isEscaped = true
        else if (byte === quote) this.inString = false
      } else if (byte === quote) this.inString = true
      else if (byte === openObject || byte === openArray)
        this.levels = Math.max(this.levels, ++this.#depth)
      else if (byte === closeObject || byte === closeArray) this.#depth--
      else if (byte <= space) {
        this.spaceBytes++
        if (byte === lineFeed) this.lineFeeds++
      }
      if (this.#depth === 0 && !this.inString) return at + 1
    }
    return -1
  }
}
