import * as fc from 'fast-check'
import { isGoetheError } from '@goethe/core'
import { logFormatMax } from '@goethe/core/internal/format'
import { describe, expect, it } from 'vitest'
import { calm } from '../../tests-support/gossip-world.js'
import { decodeGossip, encodeGossip } from './gossip-codec.js'
import type { GossipMessage } from './gossip-message.js'

const text = fc.string({ unit: 'grapheme', maxLength: 20 })
const count = fc.maxSafeNat()
const digest = fc.record({ member: text, generation: count, version: count })
const report = fc.record(
  {
    health: fc.constantFrom('serving', 'catching-up', 'draining', 'unhealthy'),
    reason: text,
    role: fc.constantFrom('leader', 'follower', 'candidate'),
    peerAddress: text,
    clusterId: text,
    epoch: count,
    lastLsn: count,
    lastEpoch: count,
    commitLsn: count,
    load: fc.double({ min: 0, max: 1, noNaN: true }).map((load) => load + 0),
    hearsLeader: fc.boolean(),
    logFormat: fc.constant(logFormatMax),
    clockMs: count,
  },
  {
    requiredKeys: [
      'health',
      'role',
      'epoch',
      'lastLsn',
      'lastEpoch',
      'commitLsn',
      'load',
      'hearsLeader',
      'logFormat',
      'clockMs',
    ],
  },
)
const state = fc
  .tuple(
    digest,
    fc.record(
      { storeId: text, incarnation: text, address: text, url: text, report },
      { requiredKeys: ['storeId', 'incarnation', 'address', 'report'] },
    ),
  )
  .map(([version, rest]) => ({ ...version, ...rest }))
const states = fc.array(state, { maxLength: 5 })
const body = fc.oneof(
  fc.record({ type: fc.constant('digest'), digest: fc.array(digest, { maxLength: 5 }) }),
  fc.record({ type: fc.constant('answer'), states, wanted: fc.array(text, { maxLength: 5 }) }),
  fc.record({ type: fc.constant('states'), states }),
)
const message = fc.record({ from: text, clusterId: text, body }) as fc.Arbitrary<GossipMessage>

/** Returns gossip in which a member tells the state of member b. */
function about(from: string, changes: object): GossipMessage {
  const identity = { member: 'b', storeId: 'store of b', incarnation: 'b/1', address: 'b:1337' }
  const states = [{ ...identity, generation: 1, version: 1, report: { ...calm, ...changes } }]
  return { from, clusterId: 'c', body: { type: 'states', states } }
}

describe('encoded gossip', () => {
  it('is decoded as it was encoded', async () => {
    await fc.assert(
      fc.property(message, (value) => {
        expect(decodeGossip(encodeGossip(value))).toEqual(value)
      }),
    )
  })

  it.for([{ lastEpoch: -1 }, { clockMs: undefined }, { logFormat: 'all' }])(
    'must not have a report with %o',
    (changes) => {
      expect(() => decodeGossip(encodeGossip(about('b', changes)))).toThrow('a report')
    },
  )

  it.for([{ logFormat: 502 }, { logFormat: undefined, lastEpoch: undefined, clockMs: undefined }])(
    'is refused from a member that is too old, and others cannot pass its state on: %o',
    (changes) => {
      expect(() => decodeGossip(encodeGossip(about('b', changes)))).toThrow('upgrade it to 0.14')
      expect(decodeGossip(encodeGossip(about('a', changes))).body).toMatchObject({ states: [] })
    },
  )

  it('is accepted from release 0.14', () => {
    const message = about('b', { logFormat: 1014 })
    expect(decodeGossip(encodeGossip(message))).toEqual(message)
  })

  it('throws only GOETHE_CORRUPT, whatever it contains', async () => {
    await fc.assert(
      fc.property(fc.jsonValue(), (value) => {
        try {
          decodeGossip(new TextEncoder().encode(JSON.stringify(value)))
        } catch (error) {
          expect(isGoetheError(error, 'GOETHE_CORRUPT')).toBe(true)
        }
      }),
    )
    expect(() => decodeGossip(new Uint8Array([255, 0]))).toThrow('Gossip must be JSON')
  })
})
