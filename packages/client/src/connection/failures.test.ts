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
