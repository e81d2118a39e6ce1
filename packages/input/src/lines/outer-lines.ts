/** Leaves out the first or the last lines of a text, whatever they contain. The text is handled as Latin-1, which keeps each byte as one character. */
import { InputError } from '../input-error.js'
import { lineBytesMax } from '../records/text-options.js'

/** A line ends as a row of a table does. A CR at the end of the text waits, because an LF may follow it. */
const lineEnd = /\r{0,2}\n|\r(?!\r?$)/g

export async function* withoutFirstLines(
  count: number,
  source: AsyncIterable<Uint8Array>,
  name: string,
): AsyncGenerator<Uint8Array> {
  let left = count
  /** The end of the current line so far. */
  let rest = ''
  for await (const chunk of source) {
    if (left === 0) {
      yield chunk
      continue
    }
    const text = (rest = rest.slice(-2) + Buffer.from(chunk).toString('latin1'))
    for (const end of text.matchAll(lineEnd)) {
      rest = text.slice(end.index + end[0].length)
      if (--left === 0) break
    }
    if (left === 0 && rest !== '') yield Buffer.from(rest, 'latin1')
  }
  const lines = count - left + Number(rest !== '')
  if (lines === 0 || lines >= count) return
  throw new InputError(`${name} ends in line ${lines}, so --skip-lines ${count} leaves nothing`, {
    advice: 'Pass the number of lines above the header',
  })
}

/** The empty lines at the end do not count. It holds back each line until `count` more have ended. */
export async function* withoutLastLines(
  count: number,
  source: AsyncIterable<Uint8Array>,
  name: string,
  onNote: (note: string) => Promise<void>,
): AsyncGenerator<Uint8Array> {
  /** The lines that may belong to the footer, with their ends. */
  const held: string[] = []
  let heldBytes = 0
  /** How many of them count. The others are the empty lines at the end. */
  let counted = 0
  /** The parts of a line that has not ended, without the CRs at its end. */
  let open = ''
  let returns = ''
  let hasData = false
  const take = (line: string): void => {
    held.push(line)
    heldBytes += line.length
    if (/[^ \t\r\n]/.test(line)) counted = held.length
  }
  const release = function* (): Generator<Uint8Array> {
    if (counted <= count) return
    const text = held.splice(0, counted - count).join('')
    counted = count
    heldBytes -= text.length
    hasData = true
    yield Buffer.from(text, 'latin1')
  }
  for await (const chunk of source) {
    const text = returns + Buffer.from(chunk).toString('latin1')
    let start = 0
    for (const { 0: ending, index } of text.matchAll(lineEnd)) {
      take(open + text.slice(start, index + ending.length))
      open = ''
      start = index + ending.length
    }
    returns = text.slice(start).endsWith('\r') ? text.slice(text.indexOf('\r', start)) : ''
    open += text.slice(start, text.length - returns.length)
    yield* release()
    if (heldBytes + open.length > footerBytesMax) throw tooLong(name, count)
  }
  take(open + returns)
  yield* release()
  if (counted === 0) return
  if (!hasData) {
    throw new InputError(`--skip-footer ${count} leaves nothing of ${name}`, {
      advice: 'Pass the number of lines below the last row',
    })
  }
  const first = String(Buffer.from(held.find((line) => line.trim() !== '') ?? '', 'latin1'))
  await onNote(
    `The footer of ${name} is left out. It begins with: ${first
      .trim()
      .slice(0, 60)
      .replaceAll(/\p{Cc}/gu, ' ')}`,
  )
}

/** The footer must fit into memory, together with a line of the largest size. */
const footerBytesMax = 4 * lineBytesMax

function tooLong(name: string, count: number): InputError {
  return new InputError(
    `--skip-footer ${count} would buffer more than ${footerBytesMax / 1024 / 1024} MiB of ${name}`,
    { advice: 'Remove the footer from the input, and leave out --skip-footer' },
  )
}
