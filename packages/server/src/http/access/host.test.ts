import type { FastifyRequest } from 'fastify'
import { expect, test } from 'vitest'
import type { Config } from '../../config/config.js'
import { readConfig } from '../../config/read-config.js'
import { isForeignHost } from './host.js'

const config = readConfig({})

const requestFor = (hostname: string, protocol = 'http'): FastifyRequest =>
  ({ hostname, protocol }) as FastifyRequest

test('no host name is foreign over TLS', () => {
  expect(isForeignHost(requestFor('log.example.com'), config)).toBe(true)
  expect(isForeignHost(requestFor('log.example.com', 'https'), config)).toBe(false)
})

test.each<Partial<Config['cluster']>>([
  { member: 'one.example.com' },
  { member: 'one', address: 'one.example.com:1337' },
  { address: 'other.example.com:1337', url: 'http://one.example.com:1338/log' },
])('a member with %j accepts the name to which others send its clients', (settings) => {
  const member: Config = { ...config, cluster: { ...config.cluster, mode: 'etcd', ...settings } }
  expect(isForeignHost(requestFor('one.example.com'), member)).toBe(false)
  expect(isForeignHost(requestFor('two.example.com'), member)).toBe(true)
})
