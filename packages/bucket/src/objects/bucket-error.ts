import { GoetheError, type GoetheErrorCode, type GoetheErrorOptions } from '@goethe/core'

/** An error that concerns the bucket, and not the directory or a server, which have the same codes. */
export function bucketError(
  code: GoetheErrorCode,
  message: string,
  options: GoetheErrorOptions = {},
): GoetheError {
  return new GoetheError(code, message, {
    ...options,
    details: { service: 'bucket', ...options.details },
  })
}
