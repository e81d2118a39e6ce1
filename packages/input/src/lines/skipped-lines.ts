import { InputError } from '../input-error.js'

/** Leaves out the first lines of a text, whatever they contain. A line ends as a row of a table does. */
export async function* withoutFirstLines(
  count: number,
  source: AsyncIterable<Uint8Array>,
  name: string,
): AsyncGenerator<Uint8Array> {
  let left = count
  /** The end of the current line so far. Latin-1 keeps each byte as one character. */
  let rest = ''
  for await (const chunk of source) {
    if (left === 0) {
      yield chunk
      continue
    }
    rest = rest.slice(-2) + Buffer.from(chunk).toString('latin1')
    // A CR at the end of a chunk waits, because an LF may follow it.
    for (let end; left > 0 && (end = /\r{0,2}\n|\r(?!\r?$)/.exec(rest)); left--) {
      rest = rest.slice(end.index + end[0].length)
    }
    if (left === 0 && rest !== '') yield Buffer.from(rest, 'latin1')
  }
  const lines = count - left + Number(rest !== '')
  if (lines === 0 || lines >= count) return
  throw new InputError(`${name} ends in line ${lines}, so --skip-lines ${count} leaves nothing`, {
    advice: 'Pass the number of lines above the header',
  })
}
