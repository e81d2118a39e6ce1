/**
 * Keeps broken lines of JSON out of the log, because `data` of such an event throws in each reader. An input has JSON lines
 * if its file name or its first line of data says so. Programs also print text between their JSON, such as a stack trace.
 * Such lines stay events, unless the file name rules them out, or they may be the rest of a broken line.
 */
import { isJson } from '@goethe/protocol/text'
import { InputError } from '../input-error.js'
import { hasJsonName, linesAdvice } from '../input-format.js'
import type { BadRow, InputRecord } from '../records/input-record.js'
import { isTooDeep } from './json-depth.js'
import { opensJsonLines } from './recognized-text.js'
import {
  beginsLikeRemark,
  commentAdvice,
  commentPrefixOf,
  possibleRemarkOf,
} from '../lines/remarks.js'
import { lineBytesMax } from '../records/text-options.js'

interface JsonLinesOptions {
  readonly name: string
  readonly onNote: (note: string) => Promise<void>
  readonly onBadRow?: ((error: InputError, row: BadRow) => void) | undefined
}

export async function* withoutBrokenJson(
  lines: AsyncIterable<InputRecord[]>,
  { name, onNote, onBadRow }: JsonLinesOptions,
): AsyncGenerator<InputRecord[]> {
  const check = new LineCheck(hasJsonName(name))
  let hasWarned = false
  const good: InputRecord[] = []
  const flush = async function* (): AsyncGenerator<InputRecord[]> {
    if (!hasWarned && check.stray !== undefined) {
      hasWarned = true
      await onNote(
        `${check.stray}. Such lines are stored as text, unless --comment names their prefix`,
      )
    }
    if (good.length > 0) yield good.splice(0)
  }
  for await (const records of lines) {
    for (const record of records) {
      if (check.accepts(record)) {
        good.push(record)
        continue
      }
      yield* flush()
      const remark = possibleRemarkOf(String(record.payload))
      const error = new InputError(
        `${record.place} is ${remark ? `${remark}, not` : 'not valid'} JSON`,
        {
          advice: `Correct or remove the line${commentAdvice(commentPrefixOf(String(record.payload)))}. ${linesAdvice}`,
          rowFault: 'no valid JSON',
        },
      )
      if (onBadRow === undefined) throw error
      onBadRow(error, record)
    }
    yield* flush()
  }
}

class LineCheck {
  /** Describes the first accepted line that a reader may take for JSON. */
  stray: string | undefined
  /** What the lines so far have shown. After 'json and text' meets a broken line of JSON, it refuses text too. */
  #kind: 'unknown' | 'text' | 'json and text' | 'json'
  /** The place of a comment or fence above the first line of data. In plain text, it is a line like the others. */
  #remark: string | undefined

  constructor(isJsonFile: boolean) {
    this.#kind = isJsonFile ? 'json' : 'unknown'
  }

  accepts({ payload, place }: InputRecord): boolean {
    if (this.#kind === 'unknown') {
      if (beginsLikeRemark(payload) && possibleRemarkOf(String(payload))) {
        this.#remark ??= place
        return true
      }
      this.#kind = beginsLikeJson(payload) ? 'json and text' : 'text'
      if (this.#kind !== 'text' && this.#remark) this.stray = `${this.#remark} is not JSON`
    }
    if (this.#kind === 'text') {
      if (this.stray === undefined && beginsLikeJson(payload) && isInvalid(payload))
        this.stray = `${place} starts like JSON but is not valid`
      return true
    }
    if (!isInvalid(payload)) return true
    if (beginsLikeJson(payload)) this.#kind = 'json'
    if (this.#kind === 'json') return false
    this.stray ??= `${place} is not JSON`
    return true
  }
}

/** `{"a"`, `[{"a"` and an open bracket begin like JSON. Other text in brackets, such as `[INFO]`, does not. */
function beginsLikeJson(payload: Uint8Array): boolean {
  const first = payload.find((byte) => byte > 0x20)
  if ((first !== 0x7b && first !== 0x5b) || isUnreadable(payload)) return first === 0x7b
  return (
    /^\s*(\[\s*)?\{\s*(["}]|$)/.test(String(payload)) || (first === 0x5b && opensJsonLines(payload))
  )
}

function isInvalid(payload: Uint8Array): boolean {
  return !isUnreadable(payload) && !isJson(String(payload))
}

/** Parsing such a line would take too much memory. The limits of events decide about it. */
function isUnreadable(payload: Uint8Array): boolean {
  return payload.length > lineBytesMax || isTooDeep(payload)
}
