import { PassThrough } from 'node:stream'
import { expect, test } from 'vitest'
import { type InputOptions, recordsOf } from './input-records.js'
import { openInput } from './bytes/input.js'

const row = (room: string): string => `{"room":"${room}","degrees":"4"}`

test.each<[string, InputOptions]>([
  ['room,degrees\n', { delimiter: ',' }],
  ['sep=,\r\nroom,degrees\r\n', { format: 'csv' }],
  ['Sensor "7\nroom,degrees\n', { delimiter: ',', skipLines: 1 }],
  ['', { delimiter: ',', columns: ['room', 'degrees'] }],
])('after %j, an open pipe yields each row at once', async (header, options) => {
  const { input, next } = await pipe(options)
  input.write(`${header}cellar,4\n"at`)
  expect(await next()).toEqual([row('cellar')])
  input.write('\ntic","4"\r\n')
  expect(await next()).toEqual([row('at\\ntic')])
})

test.each([
  ['at', 'at,00:30\n2026-01-01,4'],
  ['data.at', 'id,data\n1,"{""at"":\n5}"'],
  ['at_1', 'at,at\n5,6'],
  ['index', ',n\n5,6'],
])('an open pipe with the time in %s yields its first row at once', async (path, text) => {
  const { input, next } = await pipe({ delimiter: ',', namedColumn: { path, hasDigits: true } })
  input.write(`${text}\n`)
  expect(await next()).toHaveLength(1)
})

test.concurrent.each<[string, InputOptions, string]>([
  ['', { format: 'csv' }, '--delimiter'],
  ['Sensor 7\n', { delimiter: ',' }, '--skip-lines'],
])(
  'after %j, rows wait with a note, and a signal keeps the complete ones',
  async (title, options, option) => {
    const { input, next, stop, noted } = await pipe(options)
    input.write(`${title}room,degrees\ncellar,4\nattic,2`)
    const rows = next()
    expect(await noted).toContain(`pass ${option}`)
    stop.abort()
    expect(await rows).toEqual([row('cellar')])
    await expect(next()).rejects.toThrow('aborted')
  },
)

test('a signal keeps the lines that have arrived while the log was busy', async () => {
  const { input, next, stop } = await pipe({ format: 'lines' })
  input.write('Faust\n')
  await next()
  input.write('Egmont\n')
  input.write('Stella\nTas')
  stop.abort()
  expect(await next()).toEqual(['Egmont', 'Stella'])
  await expect(next()).rejects.toThrow('aborted')
})

async function pipe(options: InputOptions) {
  const input = new PassThrough()
  const stop = new AbortController()
  let onNote: (note: string) => void
  const noted = new Promise<string>((resolve) => (onNote = resolve))
  const opened = await openInput('-', { input, signal: stop.signal })
  const records = recordsOf(opened, options, async (note) => onNote(note))
  const next = async () => {
    const { done, value } = await records.next()
    return done ? [] : value.map(({ payload }) => String(payload))
  }
  return { input, next, stop, noted }
}
