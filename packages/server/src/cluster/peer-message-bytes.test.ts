import { describe, expect, it } from 'vitest'
import { defaultConfig, readConfig } from '../config/read-config.js'
import { peerMessageBytesMax } from './peer-message-bytes.js'

const mebibyte = 1024 * 1024

/** The configuration of a server that accepts events of this size. */
const configFor = (eventBytesMax: string, messageBytesMax: string) =>
  readConfig({
    env: {},
    flags: {
      eventBytesMax,
      limitsMessageBytesMax: messageBytesMax,
      limitsInFlightBytes: '64 GiB',
      limitsInFlightBytesPerConnection: '64 GiB',
    },
  })

describe('the largest message between members', () => {
  it('has room for the largest write of a client', () => {
    const config = defaultConfig()
    expect(peerMessageBytesMax(config)).toBeGreaterThan(config.limits.messageBytesMax)
    expect(peerMessageBytesMax(config)).toBeGreaterThan(config.eventBytesMax)
  })

  it('grows with the largest event', () => {
    const config = configFor('512 MiB', '600 MiB')
    expect(peerMessageBytesMax(config)).toBe(1_201 * mebibyte)
    expect(peerMessageBytesMax(configFor('1 GiB', '1.5 GiB'))).toBeGreaterThan(3_000 * mebibyte)
  })

  it('is limited by its length field, and has at least the default size', () => {
    const config = configFor('1 GiB', '2147483647B')
    expect(peerMessageBytesMax(config)).toBe(4_095 * mebibyte)
    expect(peerMessageBytesMax(configFor('1 MiB', '2 MiB'))).toBe(64 * mebibyte)
  })
})
