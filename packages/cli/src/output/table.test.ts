import { expect, test } from 'vitest'
import { createColors } from './colors.js'
import { tableLines } from './table.js'

test.each([
  ['Faust', 5],
  ['Götz', 4],
  ['Go\u0308tz', 4],
  ['日本語', 6],
  ['ｱｲ', 2],
  ['❤️', 2],
])('the cell %s takes %i columns', async (name, width) => {
  const columns = [
    { title: 'THE NAME', cell: (text: string) => text },
    { title: 'COUNT', cell: () => '7', right: true },
  ]
  expect(await tableLines([name], columns, createColors(false))).toEqual([
    'THE NAME  COUNT',
    `${name}${' '.repeat(8 - width)}      7`,
  ])
})
