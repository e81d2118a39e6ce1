/** Parses a stream of server-sent events (text/event-stream). */

/** A block of lines; its fields by their names, `''` for comments. */
export type Block = ReadonlyMap<string, string>

export class BlockParser {
  readonly #decoder = new TextDecoder()
  /** The beginning of a line whose end has not come. Large events come in many pieces. */
  #rest = ''
  #block = new Map<string, string>()

  /** Returns the blocks that these bytes complete. */
  push(bytes: Uint8Array): Block[] {
    const lines = this.#decoder.decode(bytes, { stream: true }).split('\n')
    lines[0] = this.#rest + lines[0]!
    this.#rest = lines.pop()!
    const blocks: Block[] = []
    for (const line of lines) {
      if (line !== '') {
        const colon = line.indexOf(':')
        this.#block.set(line.slice(0, colon), line.slice(colon + 1).replace(/^ /, ''))
      } else if (this.#block.size > 0) {
        blocks.push(this.#block)
        this.#block = new Map()
      }
    }
    return blocks
  }
}
