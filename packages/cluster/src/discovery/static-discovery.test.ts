import { describe, expect, it } from 'vitest'
import { discoveryConformance } from '../../tests-support/discovery-conformance.js'
import { StaticDiscovery } from './static-discovery.js'

discoveryConformance({
  name: 'a static list',
  isLive: false,
  describe,
  it,
  start: async () => ({
    discovery: new StaticDiscovery(['goethe-1=[::1]:1338', '10.0.0.9:1338', 'goethe-0=host:1338']),
    initial: [
      { member: 'goethe-1', address: '[::1]:1338', isTerminating: false },
      { member: undefined, address: '10.0.0.9:1338', isTerminating: false },
      { member: 'goethe-0', address: 'host:1338', isTerminating: false },
    ],
    close: async () => undefined,
  }),
})

describe('a static list', () => {
  it.each([
    [[], /Peers must be a list such as 'goethe-0=10\.0\.0\.1:1338'/],
    [['goethe-0'], /A peer must be written like .*; got "goethe-0"/],
    [['a=b=c:1'], /A peer must be written like/],
    [['a=host:70000'], /A peer must be written like/],
    [['a=host:1', 'a=host:2'], /Each peer must be named once; got a=host:1, a=host:2/],
  ])('cannot be %j', (peers, message) => {
    expect(() => new StaticDiscovery(peers)).toThrow(message)
  })
})
