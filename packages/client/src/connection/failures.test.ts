import { status } from '@grpc/grpc-js'
import { expect, test } from 'vitest'
import { errorOf } from './failures.js'

test.each([
  ['New streams cannot be created after receiving a GOAWAY', 'GOETHE_UNAVAILABLE'],
  ['The session has been destroyed', 'GOETHE_UNAVAILABLE'],
  ['Invalid character in header content', 'GOETHE_INTERNAL'],
])('a call that cannot begin (%s) has the code %s', (reason, code) => {
  const details = `Failed to start HTTP/2 stream with error ${reason}`
  expect(errorOf({ code: status.INTERNAL, details }).code).toBe(code)
})

const tooLarge = (bytes: number) => `Received message larger than max (${bytes} vs 4194304)`

test.each([
  [status.UNIMPLEMENTED, '', 'GOETHE_UNAVAILABLE'],
  [status.UNIMPLEMENTED, 'Received HTTP status code 404', 'GOETHE_UNAVAILABLE'],
  [status.UNKNOWN, 'Received HTTP status code 500', 'GOETHE_UNAVAILABLE'],
  [status.PERMISSION_DENIED, 'Received HTTP status code 403', 'GOETHE_FORBIDDEN'],
  [status.RESOURCE_EXHAUSTED, tooLarge(Buffer.from('html').readUInt32BE()), 'GOETHE_UNAVAILABLE'],
  [status.RESOURCE_EXHAUSTED, tooLarge(0x616161), 'GOETHE_LIMIT'],
])('the status %i (%s) without a trailer has the code %s', (code, details, own) => {
  const error = errorOf(Object.assign(new Error(details), { code, details }))
  expect(error.code).toBe(own)
})

test('a method that the server lacks asks for an upgrade', () => {
  const details = 'The server does not implement the method Redact'
  expect(errorOf({ code: status.UNIMPLEMENTED, details })).toMatchObject({
    code: 'GOETHE_INVALID_ARGUMENT',
    message: expect.stringContaining('does not know the method Redact: upgrade it'),
    details: { needsNewerServer: true },
  })
})

test.each([
  [status.INTERNAL, 'Received RST_STREAM with code 2 (Internal server error)', true],
  [status.UNKNOWN, 'Received HTTP status code 413', true],
  [status.RESOURCE_EXHAUSTED, tooLarge(Buffer.from('html').readUInt32BE()), true],
  [status.INTERNAL, 'Received RST_STREAM with code 0 (Call ended without gRPC status)', false],
  [status.INTERNAL, 'Received RST_STREAM with code 2 triggered by internal client error', false],
  [status.UNKNOWN, 'Received HTTP status code 500', false],
])("the status %i (%s) points to a proxy's maximums: %s", (code, details, expected) => {
  expect(errorOf({ code, details }).message.includes('client_max_body_size')).toBe(expected)
})
