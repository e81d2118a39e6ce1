/** The failure of a call to etcd, and whether etcd may have executed the request all the same. */
import { status as grpcStatus, type ServiceError } from '@grpc/grpc-js'
import { GoetheError, type GoetheErrorCode } from '@goethe/core'

export class EtcdFailure extends Error {
  readonly error: GoetheError
  /** True if etcd has not executed the request and never will. */
  readonly isCertain: boolean
  /** True if the user's token has expired, or permissions have changed since etcd issued it. */
  readonly isStaleToken: boolean

  private constructor(error: GoetheError, isCertain: boolean, isStaleToken = false) {
    super(error.message, { cause: error })
    this.error = error
    this.isCertain = isCertain
    this.isStaleToken = isStaleToken
  }

  /**
   * For a call that found no connection, so that its request was not sent, and for a watch that was
   * interrupted.
   */
  static unreachable(address: string, reason: string): EtcdFailure {
    const message = `etcd at ${address} cannot be reached: ${reason}`
    return new EtcdFailure(new GoetheError('GOETHE_UNAVAILABLE', message), true, isStale(reason))
  }

  /** For a call that ended before its answer: by its timeout, its signal, or `close`. */
  static ended(error: GoetheError, wasSent: boolean): EtcdFailure {
    return new EtcdFailure(error, !wasSent)
  }

  /** For a request that was sent and ended with an error status. */
  static of(address: string, cause: ServiceError): EtcdFailure {
    const { code, details } = cause
    // Without this prefix, the error may come from the connection or from a proxy.
    const isOfEtcd = details.startsWith('etcdserver:')
    // etcd can execute a request and still answer that its database is full.
    const isCertain = isOfEtcd && refusals.has(code) && !noSpace.test(details)
    const error = new GoetheError(
      codeOf(code, details),
      `The request to etcd at ${address} failed: ${details}${advice(code, details)}`,
      { cause },
    )
    return new EtcdFailure(error, isCertain, isStale(details))
  }
}

/**
 * The status codes that count as a rejection by etcd. After others, such as UNAVAILABLE, etcd may
 * still execute the request.
 */
const refusals: ReadonlySet<number> = new Set([
  grpcStatus.INVALID_ARGUMENT,
  grpcStatus.PERMISSION_DENIED,
  grpcStatus.UNAUTHENTICATED,
  grpcStatus.FAILED_PRECONDITION,
  grpcStatus.RESOURCE_EXHAUSTED,
])

const noSpace = /database space exceeded/

/** True if a new token helps. A watch gets this as the reason for its end, not as an error. */
function isStale(details: string): boolean {
  return /invalid auth token|revision of auth store is old/.test(details)
}

function codeOf(code: number, details: string): GoetheErrorCode {
  if (code === grpcStatus.PERMISSION_DENIED) return 'GOETHE_FORBIDDEN'
  if (code === grpcStatus.UNAUTHENTICATED || isAboutUser(details)) return 'GOETHE_UNAUTHENTICATED'
  // The revision is compacted. The server is healthy, so the client must keep its connection.
  if (code === grpcStatus.OUT_OF_RANGE) return 'GOETHE_INVALID_ARGUMENT'
  return 'GOETHE_UNAVAILABLE'
}

function isAboutUser(details: string): boolean {
  return /authentication failed|user name is empty/.test(details)
}

function advice(code: number, details: string): string {
  if (code === grpcStatus.PERMISSION_DENIED) {
    return '; grant the user a role with the permission readwrite on the key'
  }
  if (/user name is empty/.test(details)) return '; it requires a user and a password'
  if (/authentication failed/.test(details)) return '; correct the user or the password'
  if (noSpace.test(details)) return '; compact, defragment and disarm the alarm'
  return ''
}
