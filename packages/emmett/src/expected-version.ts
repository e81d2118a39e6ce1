import {
  ExpectedVersionConflictError,
  type ExpectedStreamVersion,
  NO_CONCURRENCY_CHECK,
  STREAM_DOES_NOT_EXIST,
  assertExpectedVersionMatchesCurrent,
} from '@event-driven-io/emmett'
import { type Expectation, type Receipt, isGoetheError } from '@goethe/core'

/** The version of a stream that does not exist, as in Emmett's own stores. */
export const versionOfNoStream = 0n

/** How often an append with STREAM_EXISTS may lose against other writers before it drops its condition. */
const lostRacesMax = 4

/** Appends if the stream has the expected version. Otherwise rejects with ExpectedVersionConflictError. */
export async function appendExpecting(
  expected: ExpectedStreamVersion | undefined,
  currentVersion: () => Promise<bigint>,
  append: (expect: Expectation | undefined) => Promise<Receipt>,
): Promise<Receipt> {
  if (expected === undefined || expected === NO_CONCURRENCY_CHECK) return append(undefined)
  if (expected === STREAM_DOES_NOT_EXIST || isSequence(expected)) {
    return append(expected === STREAM_DOES_NOT_EXIST ? 'empty' : Number(expected)).catch(
      (cause: unknown) => {
        throw Object.assign(new ExpectedVersionConflictError(versionIn(cause), expected), { cause })
      },
    )
  }
  // STREAM_EXISTS, for which the log has no condition, so the append expects the version that it has
  // seen last. Any other value is a version that no stream reaches.
  let version = await currentVersion()
  for (let lost = 0; ; lost++) {
    checkVersion(version, expected)
    // A busy stream must not starve the append.
    if (lost === lostRacesMax) return append(undefined)
    try {
      return await append(Number(version))
    } catch (error) {
      version = versionIn(error)
    }
  }
}

/** Throws ExpectedVersionConflictError unless a stream has the expected version. */
export function checkVersion(current: bigint, expected: ExpectedStreamVersion | undefined): void {
  assertExpectedVersionMatchesCurrent(current, expected, versionOfNoStream)
}

/** The version of the stream that a conflict reports. Throws any other error. */
function versionIn(error: unknown): bigint {
  if (!isGoetheError(error, 'GOETHE_CONFLICT')) throw error
  return BigInt(error.details.lastSequence ?? 0)
}

function isSequence(expected: unknown): boolean {
  return typeof expected === 'bigint' && expected >= 0n && expected <= Number.MAX_SAFE_INTEGER
}
