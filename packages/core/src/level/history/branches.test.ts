import { expect, test } from 'vitest'
import type { Span } from '../../contract/format/span-record.js'
import { includes, lineageOf } from '../../contract/history/lineage.js'

test.for([undefined, 0])(
  'a history lacks a point behind the place where it has left a span, with the changes %s',
  async (changes) => {
    const spanOf = (number: number, afterId: bigint): Span => {
      const name = `${number}`.repeat(16)
      const firstId = afterId + 1n
      return { number, name, afterId, firstId, changes: 0, edits: 0, loss: undefined }
    }
    const first = spanOf(1, 0n)
    const lineage = lineageOf([first, spanOf(2, 10n)], 30n)
    const pointAt = (lastId: bigint) => ({ span: 1, name: first.name, lastId, changes, edits: 0 })
    expect(await includes(lineage, pointAt(10n))).toBe(true)
    expect(await includes(lineage, pointAt(11n))).toBe(false)
  },
)
