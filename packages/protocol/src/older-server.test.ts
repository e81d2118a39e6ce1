import { GoetheError } from '@goethe/core'
import { describe, expect, it } from 'vitest'
import type { SentAppend } from './append-codec.js'
import { explainRefusal } from './older-server.js'

const plain: SentAppend = {
  topic: 'orders',
  payloads: [new Uint8Array(1)],
  expect: undefined,
  producer: undefined,
  time: undefined,
}
const conditional: SentAppend = { ...plain, unless: { match: undefined } }

/** How earlier versions refuse an append in which they find no payloads. */
const refusals = [
  'A payload is a Uint8Array, or an array of at least one of them; got an empty array',
  'Payloads are a Uint8Array, a string, or an array of at least one of them; got an empty array',
].map((message) => new GoetheError('GOETHE_INVALID_ARGUMENT', message))

describe('the refusal of an append', () => {
  it.each(refusals)(
    'says that the server is too old, if that is the reason: $message',
    (refusal) => {
      const explained = explainRefusal(refusal, [plain, conditional], 'The leader, one,')
      expect(explained).toMatchObject({ code: 'GOETHE_INVALID_ARGUMENT', cause: refusal })
      expect(explained.message).toMatch(/^The leader, one, runs an earlier version of Goethe/)
    },
  )

  it("says so too if the server has skipped 'exists'", () => {
    const message = "Topic 'orders' was expected at event 0, but it is empty"
    const conflict = new GoetheError('GOETHE_CONFLICT', message, { details: { topic: 'orders' } })
    expect(explainRefusal(conflict, [{ ...plain, expect: 'exists' }]).message).toMatch(
      /decide.*upgrade it/,
    )
    expect(explainRefusal(conflict, [{ ...plain, expect: 0n }])).toBe(conflict)
  })

  it('stays as it is for any other reason', () => {
    expect(explainRefusal(refusals[0]!, [plain])).toBe(refusals[0])
    const conflict = new GoetheError('GOETHE_CONFLICT', 'The topic has events')
    expect(explainRefusal(conflict, [conditional])).toBe(conflict)
    const other = new GoetheError('GOETHE_INVALID_ARGUMENT', 'A type has at most 255 bytes')
    expect(explainRefusal(other, [conditional])).toBe(other)
  })
})
