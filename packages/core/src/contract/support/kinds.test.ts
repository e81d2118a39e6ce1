import { runInNewContext, runInThisContext } from 'node:vm'
import { expect, test } from 'vitest'
import { isBytes, isDate, isError, isMap, isPromise, isSet } from './kinds.js'

const checks = {
  'new Uint8Array()': isBytes,
  'new Date()': isDate,
  'new TypeError()': isError,
  'new Map()': isMap,
  'new Set()': isSet,
  'Promise.resolve()': isPromise,
}
const values = [...Object.keys(checks), 'null', 'undefined', '""', '({})', 'new Int8Array()']

test.for(Object.entries(checks))('only %s passes its check, in any realm', ([expected, check]) => {
  expect(values.filter((code) => check(runInThisContext(code)))).toEqual([expected])
  expect(values.filter((code) => check(runInNewContext(code)))).toEqual([expected])
})
