import { expect, it } from 'vitest'
import { EventAttributes } from '../api/event-attributes.js'
import { LogEvent } from '../api/log-event.js'
import { Block } from './block.js'
import { encodeEvents } from './block-parts.js'

it.for([['a'], ['a', 'a'], ['ä', 'b', 'ä']])('a block of one event keeps its tags (%#)', (tags) => {
  const event = new LogEvent(
    1n,
    1,
    'orders',
    new Uint8Array(0),
    new EventAttributes('Paid', tags, undefined),
  )
  expect(Block.decode('orders', encodeEvents([event], {})).events()[0]!.tags).toEqual(tags)
})
