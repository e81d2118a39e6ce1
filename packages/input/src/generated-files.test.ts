/** Checks the promise of docs/3-connect/input.md: no line vanishes or changes, and notes name a doubtful header and totals in the last row. */
import { Readable } from 'node:stream'
import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { runCount } from '../../core/tests-support/seeds.js'
import { InputError } from './input-error.js'
import { type InputOptions, recordsOf } from './input-records.js'

/** A row, a line or a JSON document. */
interface Part {
  readonly kind: 'data' | 'header' | 'blank' | 'title' | 'remark' | 'totals'
  readonly text: string
  readonly cells?: readonly string[]
}

interface File {
  readonly parts: readonly Part[]
  readonly end: string
  readonly options: InputOptions
}

const oneOf = fc.constantFrom
const fences = ['```', '```csv', '~~~', '~~~~ json']
const comments = ['# note', '// note', '-- note', '/* note */', '<!-- note -->', '#note', '--note']
const remarks = fc
  .tuple(oneOf('', '', '  ', '\t', ' '.repeat(200)), oneOf(...fences, ...comments))
  .map((pieces): Part => ({ kind: 'remark', text: pieces.join('') }))
const blanks = oneOf('', '  ').map((text): Part => ({ kind: 'blank', text }))
const values = oneOf('Anna', '02', '', '  ä€😀 ', '1,50', 'a;b|c\td', '12"', '"a" b', 'a\n# b\n```')

/** Puts odd parts anywhere between the others. */
function mixed(usual: fc.Arbitrary<Part[]>, odd: fc.Arbitrary<Part>): fc.Arbitrary<Part[]> {
  const places = fc.array(fc.tuple(fc.nat(), odd), { maxLength: 5 })
  return fc.tuple(usual, places).map(([[...parts], odds]) => {
    for (const [at, part] of odds) parts.splice(at % (parts.length + 1), 0, part)
    return parts
  })
}

const tables = fc
  .record({
    delimiter: oneOf(',', ';', '\t', '|'),
    isNamed: fc.boolean(),
    space: oneOf('', '', ' '),
    columns: oneOf(1, 2, 3, 4),
    count: oneOf(1, 2, 6, 30),
    end: oneOf('\n', '\r\n', '\r', '\r\r\n'),
  })
  .chain(({ delimiter, isNamed, space, columns, count, end }) => {
    const row = (kind: Part['kind'], all: string[], gap = space): Part => {
      const cells = all.slice(0, columns).map((cell) => cell.replaceAll('\n', end))
      // TSV with both a needlessly quoted value and a bare mark is ambiguous.
      const needsQuotes = isNamed && '\t|'.includes(delimiter) ? /[|\t\r\n]|^"/ : /[,;|\t\r\n]|^"/
      const quoted = (cell: string) =>
        needsQuotes.test(cell) ? `"${cell.replaceAll('"', '""')}"` : cell
      return { kind, cells, text: cells.map(quoted).join(delimiter + gap) }
    }
    const header = row('header', ['item', 'price', 'city', 'text'])
    const data = fc
      .tuple(values, values, values)
      .map(([a, b, c]) => row('data', [`x${c}`, a, b, c]))
    const rows = fc.array(data, { minLength: count, maxLength: count })
    const filled = fc
      .tuple(oneOf('', 'Report'), oneOf('', ' '))
      .map(([first, gap]) => row(first ? 'title' : 'blank', [first, '', '', ''], gap))
    const fitting = remarks.map(({ text }) => row('remark', [text.trim(), 'a', 'b', 'c']))
    const totals = oneOf('Total', '**Subtotal:**', 'Sum of all', 'ИТОГО').map((label) =>
      row('totals', [label, '9', '', '']),
    )
    const above = fc.array(fc.oneof(remarks, blanks, filled), { maxLength: 3 })
    const below = mixed(rows, fc.oneof(remarks, blanks, fitting, fitting, totals, totals))
    const options: InputOptions = !isNamed
      ? { format: 'csv' }
      : { format: 'tsv', ...(delimiter !== '\t' && { delimiter }) }
    return fc
      .tuple(above, below)
      .map(([top, body]): File => ({ parts: [...top, header, ...body], end, options }))
  })

const texts = fc
  .record({
    format: oneOf('auto', 'auto', 'lines', 'json', 'events'),
    layout: oneOf('lines', 'documents', 'array'),
    end: oneOf('\n', '\r\n'),
  })
  .chain(({ format, layout: wanted, end }) => {
    const layout = format === 'lines' || format === 'events' ? 'lines' : wanted
    const data = fc.array(values, { minLength: 1, maxLength: 5 }).map((all) => {
      const parts = all.map((value, at): Part => {
        const json = JSON.stringify({ value, at: -at }, null, layout === 'documents' ? 2 : 0)
        const comma = layout === 'array' && at < all.length - 1 ? ',' : ''
        return { kind: 'data', text: json.replaceAll('\n', end) + comma }
      })
      const bracket = (text: string): Part => ({ kind: 'blank', text })
      return layout === 'array' ? [bracket('['), ...parts, bracket(']')] : parts
    })
    return mixed(data, fc.oneof(remarks, blanks)).map((parts): File => ({
      parts,
      end,
      options: { format },
    }))
  })

const deliveries = fc.record({
  chunkBytes: oneOf(3, 17, 64, Infinity),
  encoding: oneOf('utf8', 'utf8', 'utf16le'),
  hasLastEnd: fc.boolean(),
  isPipe: fc.boolean(),
})
type Delivery = typeof deliveries extends fc.Arbitrary<infer Value> ? Value : never

test('each line is stored exactly, is the header or is named, and notes name the stored odd lines', async () => {
  const property = fc.property(fc.oneof(tables, tables, texts), deliveries, check)
  await fc.assert(property, { seed: 1749, numRuns: runCount(600) })
})

async function check(file: File, delivery: Delivery): Promise<void> {
  const { events, notes, error } = await read(file, delivery)
  let next = 1
  const parts = file.parts.map((part) => {
    const line = next
    next += part.text.split(file.end).length
    return { ...part, line, isNamed: notes.some((note) => lineOf(note) === line) }
  })
  const isTable = parts.some(({ kind }) => kind === 'header')
  const stored = parts.filter(({ line }) => events.has(line))
  expect(stored).toHaveLength(events.size)

  if (error !== undefined) {
    const odd = parts.filter(({ kind }) => kind === 'remark' || kind === 'title')
    expect(odd).not.toEqual([])
    if (!isTable) expect(error).toMatch(/is a (comment|Markdown fence)/)
    if (!isTable) expect(odd.map(({ line }) => line)).toContain(lineOf(error))
  }

  const lastLine = error === undefined ? Infinity : (stored.at(-1)?.line ?? 0)
  const isSkipped = (line: number) =>
    notes.some((note) => lineOf(note) === line && note.includes('is skipped'))
  const missing = parts.filter(
    ({ kind, line }) =>
      kind !== 'blank' && line < lastLine && !events.has(line) && !isSkipped(line),
  )
  const header = isTable ? missing.shift() : undefined
  expect(missing).toEqual([])
  if (header?.kind === 'remark') expect(header.isNamed).toBe(true)
  else if (header?.kind === 'title') expect(header.cells!.length).toBeLessThan(3)
  else if (header !== undefined) expect(header.kind).toBe('header')

  for (const { kind, text, cells, line } of stored) {
    const event = events.get(line)!
    if (!isTable) {
      const json = kind === 'data' && JSON.stringify(JSON.parse(text.replace(/,$/, '')))
      expect(event).toBe(json || text)
    } else if (cells !== undefined && header!.kind === 'header') {
      const isSpaced = header!.text.includes(' ')
      const members = cells.map((cell, at) => [
        header!.cells![at],
        isSpaced ? cell.trimStart() : cell,
      ])
      expect(event).toBe(JSON.stringify(Object.fromEntries(members)))
    }
  }

  // The first format asks for each line. With the second, the caller refuses what is no JSON.
  if (file.options.format === 'lines' || file.options.format === 'events') return
  if (!stored.some(({ kind }) => kind !== 'remark' && kind !== 'blank')) return
  if (!isTable) expect(stored.find(({ kind }) => kind === 'remark')?.isNamed).not.toBe(false)
  if (stored.at(-1)!.kind === 'totals') expect(stored.at(-1)!.isNamed).toBe(true)
}

function lineOf(message: string): number {
  return Number(/^(?:Line|The event in line) (\d+)/.exec(message)?.[1])
}

async function read({ parts, end, options }: File, delivery: Delivery) {
  const { chunkBytes, encoding, hasLastEnd, isPipe } = delivery
  const text = parts.map((part) => part.text).join(end) + (hasLastEnd ? end : '')
  const all = Buffer.from(encoding === 'utf8' ? text : `\ufeff${text}`, encoding)
  const chunks: Buffer[] = []
  for (let at = 0; at < all.length; at += chunkBytes) chunks.push(all.subarray(at, at + chunkBytes))
  const sizeBytes = isPipe ? undefined : all.length
  const input = Object.assign(Readable.from(chunks), { name: 'input', sizeBytes, bytesRead: 0 })
  const events = new Map<number, string>()
  const notes: string[] = []
  try {
    for await (const records of recordsOf(input, options, async (note) => void notes.push(note))) {
      for (const { payload, place } of records) events.set(lineOf(place), String(payload))
    }
    return { events, notes }
  } catch (error) {
    if (!(error instanceof InputError)) throw error
    return { events, notes, error: error.message }
  }
}
