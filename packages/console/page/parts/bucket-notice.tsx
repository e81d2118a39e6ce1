import type { JSX } from 'preact'
import { Problem } from './notice.js'
import { durationText } from './quantity.js'
import { timeText } from './time.js'
import { useAnswer } from './use-answer.js'

interface Bucket {
  readonly url: string
  readonly role: string
  readonly behindMs: number
  readonly restorableFrom?: string
  readonly error?: { readonly code: string; readonly message: string }
  readonly warnings: readonly string[]
}

const everyMs = 5000
const behindMsMax = 60_000

/** Tells on every page how far the bucket is behind, and what is wrong with it. */
export function BucketNotice(): JSX.Element | null {
  const { result } = useAnswer<{ bucket?: Bucket }>('v1/status')
  return result?.bucket === undefined ? null : <BucketState />
}

function BucketState(): JSX.Element | null {
  const { result, problem } = useAnswer<{ bucket?: Bucket }>('v1/status', { everyMs })
  const bucket = result?.bucket
  if (bucket === undefined) return null
  if (problem !== undefined)
    return <Problem text={`The state of the bucket is unknown: ${problem}`} />
  const { url, role, behindMs, restorableFrom, error, warnings } = bucket
  const subject =
    role === 'replica' ? `This replica of ${url || 'a bucket'}` : `The bucket ${url}`.trim()
  const behind =
    behindMs === 0
      ? `${subject} has all writes.`
      : `${subject} is ${durationText(Math.ceil(behindMs / 1000) * 1000)} behind.`
  const reach =
    restorableFrom === undefined
      ? 'It has no complete copy yet.'
      : `Restores reach back to ${timeText(restorableFrom)}.`
  return (
    <aside class="bucket" aria-label="Bucket">
      {error !== undefined || behindMs > behindMsMax ? (
        <Problem
          text={error === undefined ? behind : `${error.message} (${error.code}). ${behind}`}
        />
      ) : (
        <p>{`${behind} ${reach}`}</p>
      )}
      {warnings.map((warning) => (
        <p key={warning}>{`${warning}.`}</p>
      ))}
    </aside>
  )
}
