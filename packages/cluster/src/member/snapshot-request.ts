import { GoetheError } from '@goethe/core'

/** The request of a member that is too far behind, and needs a snapshot. */
export interface SnapshotRequest {
  readonly epoch: number
  /** True if any member may answer. Otherwise only the leader of `epoch` does. */
  readonly heals?: boolean | undefined
  /** The session that a broken connection has interrupted. Default: a new one. */
  readonly session?: string | undefined
  /** The last key that the member has already: only entries after it are sent. */
  readonly after?: Uint8Array | undefined
  /** How many entries the member has already. */
  readonly entriesBefore: number
}

/** Encodes a request as JSON, with the key in base64. */
export function encodeSnapshotRequest({ after, ...request }: SnapshotRequest): Uint8Array {
  const key = after === undefined ? undefined : Buffer.from(after).toString('base64')
  return new TextEncoder().encode(JSON.stringify({ ...request, after: key }))
}

/** Throws GOETHE_INVALID_ARGUMENT. */
export function decodeSnapshotRequest(bytes: Uint8Array): SnapshotRequest {
  try {
    const value = JSON.parse(new TextDecoder().decode(bytes)) as Record<string, unknown>
    const { epoch, session, after, entriesBefore } = value
    if (
      Number.isSafeInteger(epoch) &&
      Number.isSafeInteger(entriesBefore) &&
      (session === undefined || typeof session === 'string') &&
      (after === undefined || typeof after === 'string')
    ) {
      const key = after === undefined ? undefined : Buffer.from(after, 'base64')
      return {
        epoch: epoch as number,
        heals: value['heals'] === true,
        session,
        after: key,
        entriesBefore: entriesBefore as number,
      }
    }
  } catch {
    // The error is thrown below.
  }
  throw new GoetheError(
    'GOETHE_INVALID_ARGUMENT',
    'Another member sent an invalid request for a snapshot',
  )
}
