/**
 * Reads the elements of the array that --array-field names, in each document of a JSON text. As without that option, each
 * object of an outermost array is a document. Only the current element is in memory: the reader enters the objects and
 * arrays on the path, and passes over all other values.
 */
import { compactJson } from '@goethe/protocol/text'
import { EmptyPages, type Page } from './empty-pages.js'
import { InputError } from './input-error.js'
import type { InputRecord } from './input-record.js'
import { checkJsonDepth } from './json-depth.js'
import { JsonValueEnd } from './json-value-end.js'
import type { TextOptions } from './text-options.js'
import { checkRecordSize } from './record-size.js'
import { refuseRemark, remarkStarts } from './remarks.js'

const lineFeed = 0x0a

/** A message lists so many fields of a document that lacks the array. */
const listedFieldsMax = 20

const sizeAdvice =
  'If the events are in an array within it, pass that longer path to --array-field. A path such as result.0.values reads only the first element of result'

interface ArrayOptions extends TextOptions {
  readonly allowMissingArray: boolean
  readonly followsRecords: boolean
  readonly onNote: (note: string) => Promise<void>
}

export async function* arrayRecordsOf(
  source: AsyncIterable<Uint8Array>,
  path: string,
  options: ArrayOptions,
): AsyncGenerator<InputRecord[]> {
  const { name, allowMissingArray, followsRecords } = options
  const emptyPages = new EmptyPages(name, path, allowMissingArray, followsRecords)
  const reader = new ArrayReader(path, options, emptyPages)
  try {
    for await (const chunk of source) {
      try {
        reader.push(chunk)
      } finally {
        // The elements before an error count, also if they have arrived together with it.
        if (reader.records.length > 0) yield reader.records.splice(0)
      }
      const fits = await checkRecordSize(
        options,
        reader.openBytes,
        () => reader.openPlace,
        sizeAdvice,
      )
      if (!fits) reader.passOver()
    }
    reader.end()
  } finally {
    for (const note of emptyPages.summary) await options.onNote(note)
  }
}

/** An object or array that the reader has entered. */
interface Container {
  readonly role: 'documents' | 'path' | 'events'
  readonly close: '}' | ']'
  /** The path of its members so far, with a dot at its end. It is empty for a document. */
  readonly prefix: string
  expected: 'first' | 'name' | 'colon' | 'value' | 'comma'
  /** The name of the current member of an object. */
  name: string
  /** How many values have begun. */
  count: number
}

/** A name, an element or another value that the reader does not enter. */
interface Token {
  /** A `null` stands where the path leads, and may also be a misspelt one. */
  readonly role: 'name' | 'event' | 'null' | 'other'
  readonly line: number
  /** A number, true, false or null, which only the next byte ends. */
  readonly isBare: boolean
  readonly parts: Uint8Array[]
  bytes: number
}

class ArrayReader {
  readonly records: InputRecord[] = []
  readonly #path: string
  readonly #options: TextOptions
  readonly #open: Container[] = []
  readonly #valueEnd = new JsonValueEnd()
  #token: Token | undefined
  #line: number
  readonly #emptyPages: EmptyPages
  #document: Page = { line: 0, hasArray: false, fields: [] }

  constructor(path: string, options: TextOptions, emptyPages: EmptyPages) {
    this.#emptyPages = emptyPages
    this.#path = path
    this.#options = options
    this.#line = options.linesBefore + 1
  }

  /** The size of the payload of the current element so far. */
  get openBytes(): number {
    if (this.#token?.role !== 'event') return 0
    return this.#token.isBare ? this.#token.bytes : this.#valueEnd.compactBytes
  }

  get openPlace(): string {
    return this.#placeOf(this.#token!)
  }

  /** Drops the current element. */
  passOver(): void {
    this.#token = { ...this.#token!, role: 'other', parts: [] }
  }

  push(chunk: Uint8Array): void {
    let start = 0
    for (let at = 0; at < chunk.length; at++) {
      const byte = chunk[at]!
      if (this.#token?.isBare && /[\s,\]}]/.test(String.fromCharCode(byte))) {
        this.#endToken(chunk.subarray(start, at))
      }
      if (this.#token === undefined && !isSpace(byte)) {
        this.#between(String.fromCharCode(byte))
        start = at
      }
      if (this.#token?.isBare === false && this.#valueEnd.isAt(byte)) {
        this.#endToken(chunk.subarray(start, at + 1))
      }
      if (byte !== lineFeed) continue
      // A line that is cut off within a string would turn the strings of the next lines inside out.
      if (this.#valueEnd.inString) throw this.#wrong('the line ends within a string')
      this.#line++
    }
    if (this.#token !== undefined) this.#keep(this.#token, chunk.subarray(start))
  }

  end(): void {
    if (this.#open.length > 0) throw this.#wrong('the input ends within a JSON document')
  }

  /** Takes a character outside of tokens. */
  #between(character: string): void {
    const container = this.#open.at(-1)
    if (container === undefined) {
      if (character === '[') return this.#enter('documents', character)
      return this.#beginDocument(character)
    }
    const { expected, close } = container
    const member = close === '}' ? 'name' : 'value'
    if (character === close && (expected === 'first' || expected === 'comma')) return this.#leave()
    if (expected === 'comma') {
      if (character !== ',') this.#refuse(character, `a comma or ${close}`)
      container.expected = member
    } else if (expected === 'colon') {
      if (character !== ':') this.#refuse(character, 'a colon')
      container.expected = 'value'
    } else if ((expected === 'first' ? member : expected) === 'name') {
      if (character !== '"') this.#refuse(character, 'the name of a field')
      container.expected = 'colon'
      this.#beginToken('name', character)
    } else {
      container.expected = 'comma'
      container.count++
      this.#beginValue(container, character)
    }
  }

  #beginDocument(character: string): void {
    if (character !== '{') this.#refuse(character, `an object with the array '${this.#path}'`)
    this.#document = { line: this.#line, hasArray: false, fields: [] }
    this.#enter('path', character)
  }

  #beginValue({ role, prefix, close, name, count }: Container, character: string): void {
    if (role === 'documents') return this.#beginDocument(character)
    if (!/[{["\dtfn-]/.test(character)) this.#refuse(character, 'a value')
    if (role === 'events') return this.#beginToken('event', character)
    const path = prefix + (close === '}' ? name : count - 1)
    if (path === this.#path && character === '[') {
      if (this.#document.hasArray) throw this.#repeatedArray()
      this.#document.hasArray = true
      return this.#enter('events', character)
    }
    const leadsOn = this.#path.startsWith(`${path}.`)
    if (leadsOn && '{['.includes(character)) return this.#enter('path', character, `${path}.`)
    const document = this.#document
    if (document.fields.length < listedFieldsMax) document.fields.push(path.slice(0, 60))
    if (leadsOn || path === this.#path) {
      if (character === 'n') {
        document.nullPath = path
        return this.#beginToken('null', character)
      }
      document.otherPath = path
    } else if (close === ']' && !/^\d+(\.|$)/.test(this.#path.slice(prefix.length))) {
      // The path expects an object here.
      document.otherPath = prefix.slice(0, -1)
    }
    this.#beginToken('other', character)
  }

  #enter(role: Container['role'], character: string, prefix = ''): void {
    const close = character === '{' ? '}' : ']'
    this.#open.push({ role, close, prefix, expected: 'first', name: '', count: 0 })
  }

  #leave(): void {
    const { role, prefix } = this.#open.pop()!
    if (role === 'path' && prefix === '') this.#emptyPages.take(this.#document)
  }

  #beginToken(role: Token['role'], character: string): void {
    const isBare = !'{["'.includes(character)
    this.#token = { role, line: this.#line, isBare, parts: [], bytes: 0 }
  }

  #keep(token: Token, part: Uint8Array): void {
    if (token.role === 'other') return
    token.parts.push(part)
    token.bytes += part.length
    const { bytesMax } = this.#options
    if (token.bytes <= bytesMax) return
    const size = `${Math.round(bytesMax / 1024 / 1024)} MiB`
    throw new InputError(`${this.#placeOf(token)} has more than ${size}`)
  }

  #endToken(last: Uint8Array): void {
    const token = this.#token!
    this.#token = undefined
    this.#keep(token, last)
    if (token.role === 'other') return
    const bytes = Buffer.concat(token.parts)
    const text = String(bytes)
    if (token.role === 'null') {
      if (text !== 'null') this.#document.otherPath = this.#document.nullPath!
      return
    }
    const place = this.#placeOf(token)
    checkJsonDepth(bytes, place)
    let value: unknown
    try {
      value = JSON.parse(text)
    } catch (cause) {
      for (const [at, line] of text.split('\n').entries()) {
        if (at > 0) refuseRemark(line, `Line ${token.line + at} of ${this.#options.name}`, 'JSON')
      }
      const reason = (cause as Error).message.replaceAll(/\s+/g, ' ')
      throw new InputError(`${place} is not valid JSON: ${reason}`, { advice: 'Correct it', cause })
    }
    if (token.role === 'name') this.#open.at(-1)!.name = value as string
    else this.records.push({ payload: Buffer.from(compactJson(text)), place })
  }

  #placeOf({ role, line }: Token): string {
    const what = role === 'name' ? 'A name' : `Element ${this.#open.at(-1)!.count} of ${this.#path}`
    return `${what} in line ${line} of ${this.#options.name}`
  }

  #refuse(character: string, expected: string): never {
    const remark = remarkStarts.get(character.charCodeAt(0))
    if (remark) refuseRemark(remark, `Line ${this.#line} of ${this.#options.name}`, 'JSON')
    throw this.#wrong(`expected ${expected}`)
  }

  #wrong(what: string): InputError {
    return new InputError(
      `${this.#options.name} cannot be read from line ${this.#line} on: ${what}`,
      {
        advice:
          'Correct the JSON. To leave out other lines, pass --skip-lines COUNT or --skip-footer COUNT. If the input has no such array, leave out --array-field',
      },
    )
  }

  #repeatedArray(): InputError {
    const place = `The object in line ${this.#document.line} of ${this.#options.name}`
    return new InputError(`${place} has more than one array '${this.#path}'`, {
      advice: 'Correct it',
    })
  }
}

function isSpace(byte: number): boolean {
  return byte === 0x20 || byte === 0x0a || byte === 0x0d || byte === 0x09
}
