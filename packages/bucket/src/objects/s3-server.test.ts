import { expect, test } from 'vitest'
import { serverOf } from './s3-server.js'

test.each([
  ['company', undefined, false, 'https://company.s3.eu-west-1.amazonaws.com/'],
  ['com.pany', undefined, false, 'https://s3.eu-west-1.amazonaws.com/com.pany'],
  ['company', 'http://store.test:9000/', false, 'http://store.test:9000/company'],
  ['company', 'http://store.test:9000/', true, 'http://company.store.test:9000/'],
  ['com.pany', 'https://store.test/s3', true, 'https://com.pany.store.test/s3'],
])('%s at %s with virtualHost %s is at %s', (bucket, endpoint, virtualHost, base) => {
  expect(serverOf(bucket, { endpoint, region: 'eu-west-1', virtualHost }).base.href).toBe(base)
})

test.each([
  ['company', 'http://127.0.0.1:9000'],
  ['company', 'http://[::1]'],
  ['Com_pany', 'http://store.test'],
])('%s at %s cannot be a virtual host', (bucket, endpoint) => {
  expect(() => serverOf(bucket, { endpoint, region: undefined, virtualHost: true })).toThrow(
    'virtualHost',
  )
})
