import { EventAttributes } from '@goethe/core/internal/api'
import {
  Block,
  BlockRange,
  blockHeaderBytes,
  encodeAttributes,
  encodeBlock,
  encodeEvents,
  payloadBytesInBlock,
} from '@goethe/core/internal/format'
import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { sentRanges } from './sent-ranges.js'

const types = ['Placed', 'Paid', undefined]

/** A block with an event for each type. */
function blockOf(typesOf: readonly (string | undefined)[]): Block {
  const payloads = typesOf.map((type, index) => Buffer.from(`${type} ${index}`))
  const size = payloads.reduce((sum, { length }) => sum + payloadBytesInBlock(length), 0)
  const attributes = typesOf.map((type) =>
    type === undefined ? undefined : new EventAttributes(type, [type], undefined),
  )
  const own = attributes.some((value) => value !== undefined) ? attributes : undefined
  const encoded = own && encodeAttributes(own).bytes
  const bytes = encodeBlock(1000n, 7, payloads, blockHeaderBytes + size, encoded)
  return new Block('orders', bytes)
}

/** The events as a client reads them, which verifies each block. */
function received(ranges: readonly BlockRange[], reverse: boolean) {
  return ranges.flatMap(({ block: { topic, bytes }, from, to }) => {
    const events = new BlockRange(Block.decode(topic, bytes), from, to).events()
    return reverse ? [...events].reverse() : events
  })
}

describe('the ranges that a client gets', () => {
  const given = fc
    .array(fc.constantFrom(...types), { minLength: 1, maxLength: 12 })
    .chain((typesOf) =>
      fc.record({
        block: fc.constant(blockOf(typesOf)),
        picked: fc.option(fc.subarray(typesOf.map((_, index) => index)), { nil: undefined }),
        reverse: fc.boolean(),
      }),
    )

  it('have the events that matched, in the order of the read', async () => {
    await fc.assert(
      fc.property(given, ({ block, picked, reverse }) => {
        const range = new BlockRange(block, 0, block.count, picked)
        const expected = reverse ? [...range.events()].reverse() : range.events()
        expect(
          received(sentRanges(range, { attributes: true, mergedBlocks: false, reverse }), reverse),
        ).toEqual(expected)
      }),
    )
  })

  it('have no attributes for a client that does not know them', async () => {
    await fc.assert(
      fc.property(given, ({ block, picked, reverse }) => {
        const range = new BlockRange(block, 0, block.count, picked)
        const sent = sentRanges(range, { attributes: false, mergedBlocks: false, reverse })
        for (const part of sent) expect(part.block.attributes).toBeUndefined()
        const texts = received(sent, reverse).map((event) => event.text())
        const expected = range.events().map((event) => event.text())
        expect(texts).toEqual(reverse ? expected.reverse() : expected)
      }),
    )
  })

  it('are stored blocks, unchanged, where all events belong to the read', () => {
    const range = new BlockRange(blockOf(['Placed', 'Paid']), 0, 2)
    expect(sentRanges(range, { attributes: true, mergedBlocks: false, reverse: false })).toEqual([
      range,
    ])
    const plain = new BlockRange(blockOf([undefined]), 0, 1)
    expect(
      sentRanges(plain, { attributes: false, mergedBlocks: false, reverse: false })[0]!.block,
    ).toBe(plain.block)
  })

  it('have nothing of the events outside the range, whatever the client knows', async () => {
    const flag = fc.boolean()
    const receivers = fc.record({
      attributes: flag,
      mergedBlocks: flag,
      keyTags: flag,
      reverse: flag,
    })
    const events = blockOf(['Trimmed', 'Placed', 'Paid', 'Unasked']).events()
    await fc.assert(
      fc.property(receivers, flag, (receiver, isMerged) => {
        const block = new Block('orders', encodeEvents(events, { isMerged }))
        const sent = sentRanges(new BlockRange(block, 1, 3), receiver)
        expect(String(Buffer.concat(sent.map((part) => part.block.bytes)))).not.toMatch(
          /Trimmed|Unasked/,
        )
        expect(
          received(sent, false).map((event) => [event.id, event.sequence, event.text()]),
        ).toEqual([
          [1001n, 8, 'Placed 1'],
          [1002n, 9, 'Paid 2'],
        ])
      }),
    )
  })

  it('are merged blocks only for a client that knows them', () => {
    const payloads = [Buffer.from('a'), Buffer.from('b'), Buffer.from('c')]
    const bytes = encodeBlock(
      10n,
      1,
      payloads,
      blockHeaderBytes + 9,
      undefined,
      Uint8Array.of(0, 8),
    )
    const range = new BlockRange(new Block('orders', bytes), 0, 3)
    const sent = (mergedBlocks: boolean) =>
      sentRanges(range, { attributes: true, mergedBlocks, reverse: false })
    expect(sent(true)).toEqual([range])
    expect(sent(false).map(({ block }) => block.isMerged)).toEqual([false, false])
    expect(received(sent(false), false).map(({ id }) => id)).toEqual([10n, 11n, 20n])
  })
})
