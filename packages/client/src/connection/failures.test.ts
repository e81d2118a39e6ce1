import { status } from '@grpc/grpc-js'
import { expect, test } from 'vitest'
import { errorOf, errorOfResumed } from './failures.js'

test.each([
  ['New streams cannot be created after receiving a GOAWAY', 'GOETHE_UNAVAILABLE'],
  ['The session has been destroyed', 'GOETHE_UNAVAILABLE'],
  ['Invalid character in header content', 'GOETHE_INTERNAL'],
])('a call that cannot begin (%s) has the code %s', (reason, code) => {
  const details = `Failed to start HTTP/2 stream with error ${reason}`
  expect(errorOf({ code: status.INTERNAL, details }).code).toBe(code)
})

test.each([
  [status.UNIMPLEMENTED, 'GOETHE_UNAVAILABLE'],
  [status.PERMISSION_DENIED, 'GOETHE_FORBIDDEN'],
])('a stream that has worked takes the status %i of a gateway for %s', (code, own) => {
  expect(errorOfResumed(Object.assign(new Error('No route'), { code })).code).toBe(own)
})
