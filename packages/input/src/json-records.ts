/**
 * Splits a JSON text of any length into events: one for each document, which may have any number of
 * lines. An array of objects becomes one event for each object, so the whole array does not have to
 * fit into memory.
 */
import { compactJson } from '@goethe/protocol/text'
import type { InputRecord } from './input-record.js'
import type { TextOptions } from './text-options.js'
import { InputError } from './input-error.js'
import { checkJsonDepth } from './json-depth.js'
import { JsonValueEnd } from './json-value-end.js'
import { checkRecordSize } from './record-size.js'
import { beforeComment, refuseRemark, remarkStarts } from './remarks.js'

const comma = 0x2c
const minus = 0x2d
const openArray = 0x5b
const closeArray = 0x5d
const openObject = 0x7b
const lineFeed = 0x0a

const sizeAdvice =
  'Check its brackets. If it is an object whose events are in an array, pass --array-field FIELD'

export async function* jsonRecordsOf(
  source: AsyncIterable<Uint8Array>,
  options: TextOptions,
): AsyncGenerator<InputRecord[]> {
  const splitter = new JsonSplitter(options)
  for await (const chunk of withWholeDashes(source)) {
    const records = splitter.push(chunk)
    if (records.length > 0) yield records
    const fits = await checkRecordSize(
      options,
      splitter.openBytes,
      () => splitter.openPlace,
      sizeAdvice,
    )
    if (!fits) splitter.passOver()
  }
  splitter.end()
}

/** Moves a single minus from the end of a chunk to the next one, because a second minus makes it a comment. */
async function* withWholeDashes(source: AsyncIterable<Uint8Array>): AsyncGenerator<Uint8Array> {
  let hasPendingMinus = false
  for await (const next of source) {
    const chunk: Uint8Array = hasPendingMinus ? Buffer.concat([Buffer.of(minus), next]) : next
    hasPendingMinus = chunk.at(-1) === minus && chunk.at(-2) !== minus
    yield hasPendingMinus ? chunk.subarray(0, -1) : chunk
  }
  if (hasPendingMinus) yield Buffer.of(minus)
}

/** Where in the text the splitter is. */
type Place =
  /** Before the next document. */
  | 'outside'
  /** After the bracket that opens an array, before its first element. */
  | 'begun'
  /** In a value that becomes an event. */
  | 'value'
  /** In an array of objects, before the next object, and after the comma if there is one. */
  | 'element'
  /** In an array of objects, after an object. */
  | 'behind'

class JsonSplitter {
  readonly #name: string
  readonly #bytesMax: number
  #place: Place = 'outside'
  #isElement = false
  #line: number
  /** The last line with JSON. */
  #dataLine = 0
  /** The first line of the current value, and its parts so far. */
  #startLine = 1
  #parts: Uint8Array[] = []
  #bytes = 0
  #isPassedOver = false
  readonly #valueEnd = new JsonValueEnd()

  constructor({ name, linesBefore, bytesMax }: TextOptions) {
    this.#line = linesBefore + 1
    this.#bytesMax = bytesMax
    this.#name = name
  }

  /** The size of the payload of the current value so far. */
  get openBytes(): number {
    return this.#isPassedOver ? 0 : this.#valueEnd.compactBytes
  }

  get openPlace(): string {
    return `The event in line ${this.#startLine} of ${this.#name}`
  }

  /** Drops the current value. */
  passOver(): void {
    this.#isPassedOver = true
    this.#parts = []
  }

  push(chunk: Uint8Array): InputRecord[] {
    const records: InputRecord[] = []
    let start = 0
    for (let at = 0; at < chunk.length; at++) {
      const byte = chunk[at]!
      if (byte === lineFeed) this.#line++
      if (this.#place === 'value') {
        if (!this.#valueEnd.isAt(byte)) continue
        this.#keep(chunk.subarray(start, at + 1))
        if (!this.#isPassedOver) records.push(this.#record())
        this.#close()
        this.#dataLine = this.#line
      } else if (!isSpace(byte)) {
        if (remarkStarts.has(byte)) this.#refuseRemark(remarkStarts.get(byte)!)
        if (byte === minus && chunk[at + 1] === minus) this.#refuseRemark('--')
        this.#dataLine = this.#line
        if (this.#begins(byte)) start = at
      }
    }
    if (this.#place === 'value') this.#keep(chunk.subarray(start))
    return records
  }

  end(): void {
    if (this.#place === 'outside') return
    const line = this.#place === 'value' ? this.#startLine : this.#line
    if (this.#place === 'value') this.#refuseRemarks(String(Buffer.concat(this.#parts)))
    throw this.#wrong(line, 'the input ends within a JSON document')
  }

  /** Processes a byte between values. Returns true if the byte begins a value. */
  #begins(byte: number): boolean {
    if (this.#place === 'outside' && byte === openArray) {
      this.#place = 'begun'
      this.#startLine = this.#line
      return false
    }
    if (this.#place === 'behind') {
      if (byte !== comma && byte !== closeArray) {
        throw this.#wrong(this.#line, 'expected a comma or the end of the array after an object')
      }
      this.#place = byte === comma ? 'element' : 'outside'
      return false
    }
    if (this.#place === 'begun' && byte === closeArray) {
      this.#place = 'outside'
      return false
    }
    if (byte === openObject) {
      this.#isElement = this.#place !== 'outside'
      this.#open(this.#line, openObject)
      return true
    }
    if (this.#place === 'begun') {
      // An array of other values is one event, including its opening bracket.
      this.#isElement = false
      this.#open(this.#startLine, openArray)
      this.#keep(Buffer.from(`[${'\n'.repeat(this.#line - this.#startLine)}`))
      this.#valueEnd.isAt(byte)
      return true
    }
    throw this.#wrong(this.#line, 'expected the start of an object or array')
  }

  #open(line: number, bracket: number): void {
    this.#place = 'value'
    this.#startLine = line
    this.#valueEnd.isAt(bracket)
  }

  #close(): void {
    this.#parts = []
    this.#bytes = 0
    this.#isPassedOver = false
    this.#place = this.#isElement ? 'behind' : 'outside'
  }

  #keep(part: Uint8Array): void {
    if (this.#isPassedOver) return
    this.#parts.push(part)
    this.#bytes += part.length
    if (this.#bytes <= this.#bytesMax) return
    throw this.#wrong(
      this.#startLine,
      `the event has more than ${Math.round(this.#bytesMax / 1024 / 1024)} MiB`,
    )
  }

  #record(): InputRecord {
    const bytes = Buffer.concat(this.#parts)
    checkJsonDepth(bytes, this.openPlace)
    const text = String(bytes)
    try {
      JSON.parse(text)
    } catch (cause) {
      this.#refuseRemarks(text)
      throw this.#wrong(this.#startLine, (cause as Error).message.replaceAll(/\s+/g, ' '), cause)
    }
    return { payload: Buffer.from(compactJson(text)), place: this.openPlace }
  }

  /** Throws for a remark between values. Its line must stay if it has data too. */
  #refuseRemark(start: string): void {
    const place = this.#placeOf(this.#line)
    if (this.#dataLine !== this.#line) return refuseRemark(start, place, 'JSON')
    throw new InputError(`${place} has a comment or a Markdown fence behind its JSON`, {
      advice: 'Remove it, and keep the rest of the line',
    })
  }

  /** Throws if a line of the current value, which is not valid, is a remark or has a comment. */
  #refuseRemarks(text: string): void {
    for (const [at, line] of text.split('\n').entries()) {
      const place = this.#placeOf(this.#startLine + at)
      refuseRemark(line, place, 'JSON')
      if (beforeComment(line) === line) continue
      throw new InputError(`${place} seems to have a comment, and is not valid JSON`, {
        advice: 'Remove the comment. If it is part of a text, correct the quotation marks',
      })
    }
  }

  #placeOf(line: number): string {
    return `Line ${line} of ${this.#name}`
  }

  #wrong(line: number, what: string, cause?: unknown): InputError {
    return new InputError(`${this.#name} is not valid JSON from line ${line} on: ${what}`, {
      advice:
        'Correct it. If each line is an event, pass --format lines; to store all of it as one event, use goethe append --whole. ' +
        'If the events are in an array within an object, pass --array-field FIELD. To leave out the last lines, pass --skip-footer COUNT',
      cause,
    })
  }
}

function isSpace(byte: number): boolean {
  return byte === 0x20 || byte === 0x0a || byte === 0x0d || byte === 0x09
}
