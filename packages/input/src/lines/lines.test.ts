import { expect, test } from 'vitest'
import { linesOf } from './lines.js'

test('lines are assembled from chunks', async () => {
  expect(await read('a', 'b\nc', '\n\nd\n')).toEqual([['ab'], ['c', '', 'd']])
})

test('a line ends with LF or CR LF', async () => {
  expect(await read('a\r\nb\r', '\nc\rd\r\r\n\r\n')).toEqual([['a'], ['b', 'c\rd\r', '']])
})

test('the last line needs no line ending', async () => {
  expect(await read('a\nb')).toEqual([['a'], ['b']])
  expect(await read('a\n')).toEqual([['a']])
  expect(await read()).toEqual([])
})

test('an endless line is refused before it fills the memory', async () => {
  const chunk = 'x'.repeat(1024 * 1024)
  await expect(read(...Array.from({ length: 17 }, () => chunk))).rejects.toThrow(
    'longer than 16 MiB',
  )
})

async function read(...texts: string[]): Promise<string[][]> {
  const all: string[][] = []
  for await (const lines of linesOf(chunks(...texts.map((text) => Buffer.from(text))))) {
    all.push(lines.map((line) => Buffer.from(line).toString()))
  }
  return all
}

async function* chunks(...parts: Uint8Array[]) {
  yield* parts
}
