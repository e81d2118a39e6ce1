/** Maps the error codes of Goethe to the statuses of gRPC and HTTP, and back. */
import type { GoetheErrorCode } from '@goethe/core'

/** The gRPC status codes that Goethe uses. */
export const grpcStatus = {
  cancelled: 1,
  unknown: 2,
  invalidArgument: 3,
  deadlineExceeded: 4,
  notFound: 5,
  permissionDenied: 7,
  resourceExhausted: 8,
  failedPrecondition: 9,
  aborted: 10,
  outOfRange: 11,
  unimplemented: 12,
  internal: 13,
  unavailable: 14,
  dataLoss: 15,
  unauthenticated: 16,
} as const

/**
 * The gRPC and HTTP status of every error. Clients and proxies retry UNAVAILABLE,
 * RESOURCE_EXHAUSTED, ABORTED, 429, 502 and 503 by themselves, so only errors after which nothing
 * was done have one of these.
 */
const statuses: Record<GoetheErrorCode, readonly [grpc: keyof typeof grpcStatus, http: number]> = {
  GOETHE_ABORTED: ['cancelled', 499],
  GOETHE_ALREADY_COMMITTED: ['failedPrecondition', 409],
  GOETHE_CANCELLED: ['unavailable', 503],
  GOETHE_CLOSED: ['unavailable', 503],
  GOETHE_CONFLICT: ['aborted', 409],
  GOETHE_CORRUPT: ['dataLoss', 500],
  GOETHE_DEADLINE: ['deadlineExceeded', 504],
  GOETHE_DELIVERY_EXPIRED: ['failedPrecondition', 409],
  GOETHE_DIVERGED: ['failedPrecondition', 409],
  GOETHE_EVENT_NOT_FOUND: ['notFound', 404],
  GOETHE_EVENT_TOO_LARGE: ['invalidArgument', 413],
  GOETHE_FENCED: ['failedPrecondition', 409],
  GOETHE_FORBIDDEN: ['permissionDenied', 403],
  GOETHE_FORMAT: ['failedPrecondition', 500],
  GOETHE_IMPORT_INCOMPLETE: ['failedPrecondition', 409],
  GOETHE_INTERNAL: ['internal', 500],
  GOETHE_INVALID_ARGUMENT: ['invalidArgument', 400],
  GOETHE_INVALID_STORE: ['failedPrecondition', 500],
  GOETHE_LIMIT: ['resourceExhausted', 429],
  GOETHE_LOCKED: ['failedPrecondition', 503],
  GOETHE_NOT_EMPTY: ['failedPrecondition', 409],
  GOETHE_NOT_LEADER: ['failedPrecondition', 421],
  GOETHE_OPERATION: ['invalidArgument', 400],
  GOETHE_OUTCOME_UNKNOWN: ['deadlineExceeded', 504],
  GOETHE_PRODUCER_SEQUENCE: ['outOfRange', 409],
  GOETHE_READ_FAILED: ['unavailable', 503],
  GOETHE_READ_ONLY: ['resourceExhausted', 503],
  GOETHE_TIME_IN_FUTURE: ['invalidArgument', 400],
  GOETHE_TOPIC_NOT_FOUND: ['notFound', 404],
  GOETHE_UNAUTHENTICATED: ['unauthenticated', 401],
  GOETHE_UNAVAILABLE: ['unavailable', 503],
  GOETHE_WRITE_FAILED: ['unknown', 500],
}

const unknownOutcomes: ReadonlySet<GoetheErrorCode> = new Set([
  'GOETHE_DEADLINE',
  'GOETHE_INTERNAL',
  'GOETHE_OUTCOME_UNKNOWN',
  'GOETHE_WRITE_FAILED',
])

/** The error code for a status without details, which comes from a proxy or from gRPC itself. */
const codes: Partial<Record<number, GoetheErrorCode>> = {
  [grpcStatus.cancelled]: 'GOETHE_CANCELLED',
  [grpcStatus.invalidArgument]: 'GOETHE_INVALID_ARGUMENT',
  [grpcStatus.deadlineExceeded]: 'GOETHE_DEADLINE',
  [grpcStatus.permissionDenied]: 'GOETHE_FORBIDDEN',
  [grpcStatus.resourceExhausted]: 'GOETHE_LIMIT',
  [grpcStatus.unavailable]: 'GOETHE_UNAVAILABLE',
  [grpcStatus.unauthenticated]: 'GOETHE_UNAUTHENTICATED',
}

/** True if this version knows the code; another version may have new ones. */
export function isErrorCode(code: string): code is GoetheErrorCode {
  return Object.hasOwn(statuses, code)
}

/** True if a call that failed with this error may still have been done. */
export function mayBeDone(code: GoetheErrorCode): boolean {
  return unknownOutcomes.has(code)
}

/** The gRPC status for an error. */
export function grpcStatusOf(code: GoetheErrorCode): number {
  return grpcStatus[statuses[code][0]]
}

/** The HTTP status for an error. */
export function httpStatusOf(code: GoetheErrorCode): number {
  return statuses[code][1]
}

/** The error code for a gRPC status without details. */
export function codeOfStatus(status: number): GoetheErrorCode {
  return codes[status] ?? 'GOETHE_INTERNAL'
}
