import type { GoetheErrorCode } from '@goethe/core'
import { errorCodes } from '@goethe/core/internal/basics'
import { describe, expect, it } from 'vitest'
import { grpcStatus, grpcStatusOf, httpStatusOf, mayBeDone } from './error-status.js'

/** Statuses that clients and proxies retry by default or with common settings. */
const repeatedStatuses: number[] = [
  grpcStatus.unavailable,
  grpcStatus.resourceExhausted,
  grpcStatus.aborted,
]
const repeatedHttpStatuses = [408, 421, 425, 429, 502, 503]

const codes = Object.keys(errorCodes) as GoetheErrorCode[]

describe('the status of an error', () => {
  it('is never one that others repeat unasked where the call may have been done', () => {
    const unknown = codes.filter(mayBeDone)
    expect(unknown).toContain('GOETHE_WRITE_FAILED')
    expect(unknown.filter((code) => repeatedStatuses.includes(grpcStatusOf(code)))).toEqual([])
    expect(unknown.filter((code) => repeatedHttpStatuses.includes(httpStatusOf(code)))).toEqual([])
  })
})
