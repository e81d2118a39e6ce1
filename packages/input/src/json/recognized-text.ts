/**
 * Tells JSON documents from lines by the beginning of a text. It looks past "remarks", which are comments and the
 * fences of Markdown.
 */
import { elementsOfJson } from '@goethe/protocol/text'
import { isReadableJson, isTooDeep } from './json-depth.js'
import { lineBytesMax } from '../records/text-options.js'
import { type LookedAhead, lookAhead } from '../bytes/look-ahead.js'
import { LeadingRemarks, beforeComment, possibleRemarkOf } from '../lines/remarks.js'
import { obviousDelimiterOf } from '../tables/table-delimiter.js'

const lineFeed = 0x0a

/** A pipe waits for what follows its remarks only while they are shorter than this. */
const pipeRemarkBytesMax = 16 * 1024

/** A text whose format is known. */
interface RecognizedText extends LookedAhead {
  readonly format: 'lines' | 'json'
  /** A note for users who expected another format. */
  readonly note: string | undefined
}

/**
 * Decides whether a text is JSON or plain lines. It is JSON if its first line opens an object or an
 * array and does not close it, or if the whole text is one array of objects. Fences and comments
 * around the text do not count. Reads no more than it needs to decide.
 */
export async function recognizeText(
  text: AsyncIterable<Uint8Array>,
  { name, sizeBytes }: { name: string; sizeBytes: number | undefined },
): Promise<RecognizedText> {
  const isPipe = sizeBytes === undefined
  const remarks = new LeadingRemarks()
  let detected: 'lines' | 'json' | undefined
  const looked = await lookAhead(text, (start) => {
    if (remarks.skip(start)) detected = formatOfStart(start.subarray(remarks.bytes), isPipe)
    else if (!mayWait(remarks, start, isPipe)) detected = 'lines'
    return detected !== undefined
  })
  const data = looked.start.subarray(remarks.bytes)
  if (detected === 'lines' && obviousDelimiterOf(data) !== undefined) {
    const note = `${name} looks like a table, but each line becomes an event. To read rows, use --format csv`
    return { ...looked, format: detected, note }
  }
  if (detected !== undefined) return { ...looked, format: detected, note: undefined }
  // The text ended, and nothing after its first line shows that it consists of lines.
  const whole = withoutRemarks(data)
  if (isJsonOfOldMacs(whole)) return { ...looked, format: 'json', note: undefined }
  if (!isListOfObjects(whole)) {
    return { ...looked, format: 'lines', note: undefined }
  }
  const note = `${name} is a JSON array: each of its objects becomes an event. To store it as one event, use --format lines`
  return { ...looked, format: 'json', note }
}

/** Returns undefined while the beginning is too short to decide. */
function formatOfStart(start: Uint8Array, isPipe: boolean): 'lines' | 'json' | undefined {
  const first = start.findIndex((byte) => !isSpace(byte))
  if (first === -1) return undefined
  if (!opensJson(start[first])) return 'lines'
  const end = start.indexOf(lineFeed, first)
  if (end === -1) {
    if (start.length - first <= lineBytesMax) return undefined
    // No event is this long, but an array of events can be.
    return isArrayOfObjects(start.subarray(first)) ? 'json' : 'lines'
  }
  if (isTooDeep(start.subarray(first, end))) return 'lines'
  const line = String(start.subarray(first, end))
  if (!isReadableJson(line)) return isJsonBegun(line) ? 'json' : 'lines'
  if (!isListOfObjects(line)) return 'lines'
  const rest = start.subarray(end)
  const remarks = new LeadingRemarks()
  return !remarks.skip(rest) && mayWait(remarks, rest, isPipe) ? undefined : 'lines'
}

/**
 * Whether to read on in a text that has only remarks so far. A pipe with lines such as `#ff0000` must
 * not wait for its end, and a file of them need not fit into memory.
 */
function mayWait({ doubtful }: LeadingRemarks, text: Uint8Array, isPipe: boolean): boolean {
  // `doubtful` counts the remarks that may also be data.
  return isPipe ? doubtful < 2 && text.length < pipeRemarkBytesMax : text.length < lineBytesMax
}

/** Whether a line, which may be indented, opens JSON that goes on in the next line. */
export function opensJsonLines(line: Uint8Array): boolean {
  return opensJson(line.find((byte) => !isSpace(byte))) && isJsonBegun(String(line))
}

function withoutRemarks(text: Uint8Array): string {
  const lines = String(text).split('\n')
  return lines
    .filter((line) => possibleRemarkOf(line) === undefined)
    .join('\n')
    .trim()
}

/** Whether a text has JSON documents that are separated by CR instead of LF, as on old Macs. */
function isJsonOfOldMacs(text: string): boolean {
  return (
    text.includes('\r') &&
    text.split(/\r+/).every((line) => /^[{[]/.test(line) && isReadableJson(line))
  )
}

/**
 * Whether a text is an array that contains only objects. An empty array is one too, without events.
 */
function isListOfObjects(text: string): boolean {
  if (!text.startsWith('[') || !isReadableJson(text)) return false
  return elementsOfJson(text).every((element) => element.startsWith('{'))
}

/** Whether the beginning of a text opens an array of objects. */
function isArrayOfObjects(start: Uint8Array): boolean {
  return /^\[\s*\{/.test(String(start.subarray(0, 1000)))
}

/**
 * Whether a line begins JSON that continues on the next line: it would be valid if its brackets
 * were closed here, or before its comment. A line of a log such as `[INFO] started` is not such a beginning.
 */
function isJsonBegun(line: string): boolean {
  if (missingBracketsOf(line) === '') return false
  const begun = beforeComment(line).trimEnd()
  const end = missingBracketsOf(begun)
  if (end === '') return false
  return [begun, begun.replace(/,$/, ''), `${begun}null`, `${begun}:null`].some((text) => {
    return isReadableJson(text + end)
  })
}

/** Returns the brackets that would close those that a line leaves open outside of its strings. */
export function missingBracketsOf(line: string): string {
  const closing: string[] = []
  let inString = false
  for (let at = 0; at < line.length; at++) {
    const character = line[at]
    if (inString) {
      if (character === '\\') at++
      else if (character === '"') inString = false
    } else if (character === '"') inString = true
    else if (character === '{') closing.push('}')
    else if (character === '[') closing.push(']')
    else if (character === '}' || character === ']') closing.pop()
  }
  return closing.reverse().join('')
}

function opensJson(byte: number | undefined): boolean {
  return byte === 0x7b || byte === 0x5b
}

function isSpace(byte: number): boolean {
  return byte === 0x20 || byte === 0x0a || byte === 0x0d || byte === 0x09
}
