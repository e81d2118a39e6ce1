import { create, createFileRegistry, fromBinary } from '@bufbuild/protobuf'
import {
  FieldDescriptorProtoSchema,
  FieldDescriptorProto_Label as Label,
  FieldDescriptorProto_Type as Type,
  FileDescriptorProtoSchema,
} from '@bufbuild/protobuf/wkt'
import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { checking } from '../../../tests-support/seeds.js'
import type { LogEvent } from '../api/log-event.js'
import { EventAttributes } from '../api/event-attributes.js'
import { Block, blockHeaderBytes, encodeBlock, payloadBytesInBlock } from './block.js'
import { BlockAttributes } from './block-attributes.js'
import { BlockError } from './block-error.js'
import { encodeAttributes as encode } from './encode-attributes.js'

const field = (name: string, number: number, type: Type) =>
  create(FieldDescriptorProtoSchema, { name, number, type, label: Label.REPEATED })

/** The message as block-attributes.ts defines it, for an independent protobuf library. */
const message = createFileRegistry(
  create(FileDescriptorProtoSchema, {
    name: 'attributes.proto',
    package: 'goethe.v1',
    syntax: 'proto3',
    messageType: [
      {
        name: 'BlockAttributes',
        field: [
          field('types', 1, Type.STRING),
          field('tags', 2, Type.STRING),
          field('type_of', 3, Type.UINT32),
          field('tags_of', 4, Type.UINT32),
          field('metadata', 5, Type.STRING),
        ],
      },
    ],
  }),
  () => undefined,
).getMessage('goethe.v1.BlockAttributes')!

const label = fc.oneof(
  fc.constantFrom('Placed', 'order:17', 'größe', '店', 'x'.repeat(200)),
  fc.string({ minLength: 1, maxLength: 20 }),
)
const anyAttributes = fc.option(
  fc
    .record({
      type: fc.option(label, { nil: undefined }),
      tags: fc.uniqueArray(label, { maxLength: 5 }),
      metadata: fc.option(fc.dictionary(fc.string(), fc.string()), { nil: undefined }),
    })
    .filter(({ type, tags, metadata }) => type !== undefined || tags.length > 0 || !!metadata)
    .map(({ type, tags, metadata }) => {
      return new EventAttributes(type, tags, metadata && JSON.stringify(metadata))
    }),
  { nil: undefined },
)
const anyEvents = fc.array(anyAttributes, { minLength: 1, maxLength: 30 })

const plain = (events: readonly (EventAttributes | undefined)[]) =>
  events.map((event) => event && [event.type, event.tags, event.metadataJson])

function blockOf(attributes?: readonly (EventAttributes | undefined)[], count = 1): Uint8Array {
  const payloads = Array.from({ length: count }, (_, index) => new Uint8Array(index))
  const size = payloads.reduce((sum, { length }) => sum + payloadBytesInBlock(length), 0)
  return encodeBlock(
    7n,
    1,
    payloads,
    blockHeaderBytes + size,
    attributes && encode(attributes).bytes,
  )
}

describe('the attributes of a block', () => {
  it('decode to what was encoded', async () => {
    await fc.assert(
      fc.property(anyEvents, (events) => {
        const { bytes, hashes } = encode(events)
        const read = new BlockAttributes(bytes, events.length)
        expect(plain(read.events())).toEqual(plain(events))
        expect(read.hashes()).toEqual(hashes)
      }),
      checking(200),
    )
  })

  it('are a message that other protobuf libraries read', () => {
    const events = [
      new EventAttributes('Placed', ['order:1', 'customer:4'], '{"a":1}'),
      undefined,
      new EventAttributes('Paid', ['order:1'], undefined),
    ]
    expect(fromBinary(message, encode(events).bytes)).toMatchObject({
      types: ['Placed', 'Paid'],
      tags: ['order:1', 'customer:4'],
      typeOf: [1, 0, 2],
      tagsOf: [2, 0, 1, 0, 1, 0],
      metadata: ['{"a":1}', '', ''],
    })
  })

  it('are left out for programs that do not know them', async () => {
    await fc.assert(
      fc.property(anyEvents, (events) => {
        const block = Block.decode('t', blockOf(events, events.length))
        expect(plain(block.events().map(({ attributes }) => attributes))).toEqual(plain(events))
        expect(block.withoutAttributes().bytes).toEqual(blockOf(undefined, events.length))
      }),
      checking(100),
    )
  })

  it('are those of the events that are picked', async () => {
    await fc.assert(
      fc.property(anyEvents, fc.func(fc.boolean()), (events, isPicked) => {
        const block = Block.decode('t', blockOf(events, events.length))
        const indexes = events.map((_, index) => index).filter((index) => isPicked(index))
        const picked = block.pick(indexes)
        const all = Block.decode('t', block.bytes).events()
        const shown = ({ id, sequence, payload, attributes }: LogEvent) => {
          return { id, sequence, payload, attributes: plain([attributes]) }
        }
        expect(picked.map(shown)).toEqual(indexes.map((index) => shown(all[index]!)))
      }),
      checking(200),
    )
  })

  it('are damaged if they end too early or describe other events', () => {
    const events = [new EventAttributes('Placed', ['order:1'], '{"a":1}'), undefined]
    const bytes = encode(events).bytes
    for (let length = 0; length < bytes.length; length++) {
      const read = () => plain(new BlockAttributes(bytes.subarray(0, length), 2).events())
      try {
        expect(read()).not.toEqual(plain(events))
      } catch (error) {
        if (!(error instanceof BlockError)) throw error
      }
    }
    expect(() => new BlockAttributes(bytes, 3).events()).toThrow(BlockError)
  })
})
