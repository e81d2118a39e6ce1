/**
 * Splits a JSON text of any length into events. Each object of an outermost array is a document, and so is each other
 * outermost value. The events are the documents, or the elements of the array that --array-field names in each of them.
 * Only the current event is in memory: the reader enters the objects and arrays on its path, and passes over all other values.
 */
import { compactJson } from '@goethe/protocol/text'
import { EmptyPages, type Page } from './empty-pages.js'
import { InputError } from '../input-error.js'
import type { InputRecord } from '../records/input-record.js'
import { checkJsonDepth } from './json-depth.js'
import { JsonValueEnd } from './json-value-end.js'
import { checkRecordSize } from '../records/record-size.js'
import { refuseRemark, remarkStarts } from '../lines/remarks.js'
import type { TextOptions } from '../records/text-options.js'

interface JsonOptions extends TextOptions {
  /** The path of the array with the events. Default: each document is an event. */
  readonly arrayField?: string | undefined
  readonly allowMissingArray?: boolean | undefined
  /** True if an earlier input had records under the same options, so that no message doubts the path of the array. */
  readonly followsRecords?: boolean | undefined
  readonly onNote: (note: string) => Promise<void>
}

export async function* jsonRecordsOf(
  source: AsyncIterable<Uint8Array>,
  options: JsonOptions,
): AsyncGenerator<InputRecord[]> {
  const { name, arrayField, allowMissingArray = false, followsRecords = false } = options
  // With --array-field, a document is also called a *page*, as of an API. This judges those that lack the array.
  const emptyPages = new EmptyPages(name, arrayField ?? '', allowMissingArray, followsRecords)
  const reader = new JsonReader(options, emptyPages)
  const { size: advice } = arrayField === undefined ? documentAdvice : arrayAdvice
  try {
    for await (const chunk of source) {
      try {
        reader.push(chunk)
      } catch (error) {
        // The pages before a faulty one count, also if they have arrived together with it.
        if (arrayField !== undefined && reader.records.length > 0) yield reader.records
        throw error
      }
      if (reader.records.length > 0) yield reader.records.splice(0)
      const fits = await checkRecordSize(options, reader.openBytes, () => reader.openPlace, advice)
      if (!fits) reader.passOver()
    }
    reader.end()
  } finally {
    for (const note of emptyPages.summary) await options.onNote(note)
  }
}

const syntaxAdvice =
  'Correct the JSON, and remove any comments. To leave out other lines, pass --skip-lines COUNT or --skip-footer COUNT'
const documentAdvice = {
  size: 'Check its brackets. If it is an object whose events are in an array, pass --array-field FIELD',
  syntax: `${syntaxAdvice}. If each line is an event, pass --format lines; to store all of it as one event, use goethe append --whole. If the events are in an array within an object, pass --array-field FIELD`,
}
const arrayAdvice = {
  size: 'If the events are in an array within it, pass that longer path to --array-field. A path such as result.0.values reads only the first element of result',
  syntax: `${syntaxAdvice}. If the input has no such array, leave out --array-field`,
}

/** A message lists so many fields of a document that lacks the array. */
const listedFieldsMax = 20

const lineFeed = 0x0a
const spaces = new Set(Buffer.from(' \n\r\t'))
const bareEnds = new Set([...spaces, ...Buffer.from(',]}')])

/** An object or array that the reader has entered. */
interface Container {
  /** 'documents' is the outermost array, 'path' lies on the way to --array-field, and 'events' is that array. */
  readonly role: 'documents' | 'path' | 'events'
  readonly close: '}' | ']'
  readonly line: number
  /** The path of its members so far, with a dot at its end. It is empty for a document. */
  readonly prefix: string
  expected: 'first' | 'name' | 'colon' | 'value' | 'comma'
  /** The name of the current member of an object. */
  name: string
  /** How many values have begun. */
  count: number
}

/** A name, an event or another value that the reader collects or skips as a whole. */
interface Token {
  /** The role `null` is for a value on the path that begins with `n`. It is null, unless it is misspelt. */
  role: 'name' | 'event' | 'null' | 'other'
  readonly line: number
  /** Undefined for a number, true, false or null, which only the next byte ends. */
  readonly end: JsonValueEnd | undefined
  parts: Uint8Array[]
  bytes: number
}

class JsonReader {
  readonly records: InputRecord[] = []
  readonly #path: string | undefined
  readonly #options: JsonOptions
  readonly #emptyPages: EmptyPages
  readonly #open: Container[] = []
  #token: Token | undefined
  /** Within a token, this is its first line. */
  #line: number
  /** The last line with JSON. */
  #dataLine = 0
  #document: Page = { line: 0, hasArray: false, fields: [] }

  constructor(options: JsonOptions, emptyPages: EmptyPages) {
    this.#emptyPages = emptyPages
    this.#path = options.arrayField
    this.#options = options
    this.#line = options.linesBefore + 1
  }

  /** The size of the payload of the current event so far. */
  get openBytes(): number {
    const token = this.#token
    return token?.role === 'event' ? token.bytes - (token.end?.spaceBytes ?? 0) : 0
  }

  get openPlace(): string {
    return this.#placeOf(this.#token!)
  }

  /** Drops the current event. */
  passOver(): void {
    this.#token!.role = 'other'
    this.#token!.parts = []
  }

  push(chunk: Uint8Array): void {
    for (let at = 0; at < chunk.length;) {
      if (this.#token !== undefined) {
        at = this.#continue(this.#token, chunk, at)
        continue
      }
      const byte = chunk[at]!
      if (byte === lineFeed) this.#line++
      if (!spaces.has(byte)) {
        this.#readSyntax(String.fromCharCode(byte))
        this.#dataLine = this.#line
      }
      if (this.#token === undefined) at++
    }
  }

  end(): void {
    if (this.#token !== undefined) this.#refuseRemarksIn(this.#token)
    else if (this.#open.length === 0) return
    throw this.#wrong(this.#token?.line ?? this.#line, 'the input ends within a JSON document')
  }

  /** Takes a character outside of tokens. */
  #readSyntax(character: string): void {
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
      if (!/[{["\dtfn-]/.test(character)) this.#refuse(character, 'a value')
      container.expected = 'comma'
      container.count++
      if (container.role === 'events') this.#beginToken('event', character)
      else if (container.role === 'path') this.#beginMember(container, character, this.#path!)
      else if (character === '{' || container.count > 1 || this.#path !== undefined)
        this.#beginDocument(character)
      else this.#beginWholeArray()
    }
  }

  #beginDocument(character: string): void {
    const path = this.#path
    if (character !== '{')
      this.#refuse(
        character,
        path === undefined ? 'an object' : `an object with the array '${path}'`,
      )
    if (path === undefined) return this.#beginToken('event', character)
    this.#document = { line: this.#line, hasArray: false, fields: [] }
    this.#enter('path', character)
  }

  /** An array that begins with another value than an object is one event, including its bracket. */
  #beginWholeArray(): void {
    const { line } = this.#open.pop()!
    const start = Buffer.from(`[${'\n'.repeat(this.#line - line)}`)
    this.#line = line
    this.#beginToken('event', '[')
    this.#continue(this.#token!, start, 0)
  }

  #beginMember({ prefix, close, name, count }: Container, character: string, wanted: string): void {
    const path = prefix + (close === '}' ? name : count - 1)
    const document = this.#document
    if (path === wanted && character === '[') {
      if (document.hasArray) {
        const place = `The object in line ${document.line} of ${this.#options.name}`
        throw new InputError(`${place} has more than one array '${path}'`, { advice: 'Correct it' })
      }
      document.hasArray = true
      return this.#enter('events', character)
    }
    const isOnPath = wanted.startsWith(`${path}.`)
    if (isOnPath && '{['.includes(character)) return this.#enter('path', character, `${path}.`)
    if (document.fields.length < listedFieldsMax) document.fields.push(path.slice(0, 60))
    if (isOnPath || path === wanted) {
      if (character === 'n') {
        document.nullPath = path
        return this.#beginToken('null', character)
      }
      document.otherPath = path
    } else if (close === ']' && !/^\d+(\.|$)/.test(wanted.slice(prefix.length))) {
      // The path expects an object here.
      document.otherPath = prefix.slice(0, -1)
    }
    this.#beginToken('other', character)
  }

  #enter(role: Container['role'], character: string, prefix = ''): void {
    const close = character === '{' ? '}' : ']'
    this.#open.push({
      role,
      close,
      line: this.#line,
      prefix,
      expected: 'first',
      name: '',
      count: 0,
    })
  }

  #leave(): void {
    const { role, prefix } = this.#open.pop()!
    if (role === 'path' && prefix === '') this.#emptyPages.take(this.#document)
  }

  #beginToken(role: Token['role'], character: string): void {
    const end = '{["'.includes(character) ? new JsonValueEnd() : undefined
    this.#token = { role, line: this.#line, end, parts: [], bytes: 0 }
  }

  /** Takes the bytes of a token from `start` on, and returns the index after them. */
  #continue(token: Token, chunk: Uint8Array, start: number): number {
    const end = token.end?.find(chunk, start) ?? bareEndIn(chunk, start)
    if (token.role !== 'other') {
      const part = chunk.subarray(start, end === -1 ? undefined : end)
      token.parts.push(part)
      token.bytes += part.length
      const { bytesMax } = this.#options
      if (token.bytes > bytesMax) {
        const size = `${Math.round(bytesMax / 1024 / 1024)} MiB`
        throw new InputError(`${this.#placeOf(token)} has more than ${size}`, {
          advice: this.#advice.size,
        })
      }
    }
    if (end === -1) return chunk.length
    this.#token = undefined
    this.#dataLine = this.#line += token.end?.lineFeeds ?? 0
    if (token.end?.inString) {
      this.#refuseRemarksIn(token)
      throw this.#wrong(this.#line, 'the line ends within a string')
    }
    if (token.role !== 'other') this.#finish(token)
    return end
  }

  #finish(token: Token): void {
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
      this.#refuseRemarksIn(token)
      const reason = (cause as Error).message.replaceAll(/\s+/g, ' ')
      throw new InputError(`${place} is not valid JSON: ${reason}`, {
        advice: this.#advice.syntax,
        cause,
      })
    }
    if (token.role === 'name') this.#open.at(-1)!.name = value as string
    else
      this.records.push({
        payload: token.end?.spaceBytes ? Buffer.from(compactJson(text)) : bytes,
        place,
      })
  }

  #placeOf({ role, line }: Token): string {
    const element =
      this.#path === undefined
        ? 'The event'
        : `Element ${this.#open.at(-1)!.count} of ${this.#path}`
    return `${role === 'name' ? 'A name' : element} in line ${line} of ${this.#options.name}`
  }

  get #advice(): typeof documentAdvice {
    return this.#path === undefined ? documentAdvice : arrayAdvice
  }

  /** Throws a more helpful error if a line of the token is a *remark*: a comment or a Markdown fence. */
  #refuseRemarksIn({ parts, line }: Token): void {
    for (const [at, text] of String(Buffer.concat(parts)).split('\n').entries()) {
      if (at > 0) refuseRemark(text, `Line ${line + at} of ${this.#options.name}`, 'JSON')
    }
  }

  #refuse(character: string, expected: string): never {
    // --comment leaves out only whole lines.
    const remark = this.#line > this.#dataLine && remarkStarts.get(character.charCodeAt(0))
    if (remark) refuseRemark(remark, `Line ${this.#line} of ${this.#options.name}`, 'JSON')
    throw this.#wrong(this.#line, `expected ${expected}`)
  }

  #wrong(line: number, what: string): InputError {
    const fault = this.#path === undefined ? 'is not valid JSON' : 'cannot be read'
    return new InputError(`${this.#options.name} ${fault} from line ${line} on: ${what}`, {
      advice: this.#advice.syntax,
    })
  }
}

function bareEndIn(chunk: Uint8Array, start: number): number {
  for (let at = start; at < chunk.length; at++) if (bareEnds.has(chunk[at]!)) return at
  return -1
}
