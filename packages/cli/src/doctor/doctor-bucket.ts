import type { BucketOptions } from '@goethe/bucket'
import type { ServerStatus } from '@goethe/client'
import { isGoetheError } from '@goethe/core'
import { type Finding, bad, good, warning } from '@goethe/core/internal/support'
import { formatDuration } from '@goethe/core/internal/text'
import { formatTime } from '../arguments/time.js'
import { messageOf } from '../output/failure.js'
import { escapeControls } from '../output/payload.js'

const behindMsMax = 60_000

/** Checks a bucket with the credentials of this process. */
export async function* examineBucket(
  bucket: BucketOptions,
  signal: AbortSignal,
): AsyncGenerator<Finding> {
  const { bucketWarnings, describeBucket } = await import('@goethe/bucket')
  try {
    yield* (await bucketWarnings(bucket, { signal })).map(harmful)
    const { url, restorableFrom, endsAtGap, lastWrite } = await describeBucket(bucket, { signal })
    yield restorableFrom === undefined || endsAtGap
      ? incomplete
      : good(
          'bucket',
          `${url} has the log from ${formatTime(restorableFrom)} to ${formatTime(lastWrite)}; goethe bucket check verifies it.`,
        )
  } catch (error) {
    if (!isGoetheError(error) || error.code === 'GOETHE_ABORTED') throw error
    if (error.details.hasNoLog) {
      yield warning(
        'bucket',
        'The bucket answers, but has no log at this prefix.',
        'Check the prefix, or start a server with --bucket.',
      )
      return
    }
    yield bad(
      'bucket',
      `${messageOf(error)}.`,
      'Check the address, the endpoint and the credentials.',
    )
  }
}

/** What a server says of its bucket. */
export function* bucketFindings(bucket: ServerStatus['bucket']): Generator<Finding> {
  if (bucket === undefined) return
  const { role, error, behindMs, restorableFrom } = bucket
  const behind = `${role === 'replica' ? 'The replica' : 'The bucket'} is ${formatDuration(behindMs)} behind`
  if (error !== undefined) {
    yield bad(
      'bucket',
      escapeControls(
        `${error.message} (${error.code}). ${bucket.acknowledges ? 'No append completes meanwhile' : behind}.`,
      ),
      'Check the bucket, the credentials and the log messages of the server.',
    )
  } else if (restorableFrom === undefined) yield incomplete
  else if (behindMs > behindMsMax) {
    yield warning(
      'bucket',
      `${behind}.`,
      'Check bucket.intervalMs, and the bandwidth to the bucket.',
    )
  } else yield good('bucket', `${behind}; restores reach back to ${formatTime(restorableFrom)}.`)
  yield* bucket.warnings.map(harmful)
}

const incomplete = warning(
  'bucket',
  'The bucket lacks a complete copy of the log.',
  'Keep the writer running until it has uploaded one.',
)

function harmful(sentence: string): Finding {
  return warning(
    'bucket',
    `${escapeControls(sentence)}.`,
    'Use a bucket without object locks, expiry rules and archive rules. With versioning, allow s3:ListBucketVersions and s3:DeleteObjectVersion; goethe bucket purge then deletes old versions.',
  )
}
