/**
 * Says what an answer of S3 means if it is no success. Errors have its status and its code, but never its text,
 * which may repeat a key or a signature.
 */
import type { GoetheError } from '@goethe/core'
import { placeGone, unavailable, unusable } from './object-store.js'
import type { Answer } from './s3-connections.js'
import { textOf } from './s3-xml.js'
import { bucketError } from './bucket-error.js'

/**
 * - `passing`: another attempt may succeed. The advice is for the case that none does.
 * - `setup`: the bucket is the wrong one, or lacks something. Where such a request has worked before, this is an
 *   outage like any other: the server has lost its disk for a moment, or a gateway its route.
 * - `gone`: like `setup`, but the bucket may have been deleted.
 * - `archived`: only the owner of the bucket can help.
 * - `credentials`, `rights`: the server does not know the caller, or does not let it in.
 */
export type RefusalKind = 'passing' | 'setup' | 'gone' | 'archived' | 'credentials' | 'rights'

export interface Refusal {
  readonly kind: RefusalKind
  readonly reason: string
  readonly hasAdvice: boolean
}

interface Rule {
  readonly kind: RefusalKind
  readonly codes?: readonly string[]
  readonly statuses?: readonly number[]
  readonly advice?: string
}

const checkPlace = 'check its endpoint and its region'

/** A rule for the code of an answer comes before one for its status. */
const rules: readonly Rule[] = [
  {
    kind: 'passing',
    codes: ['RequestTimeout', 'SlowDown', 'ThrottlingException', 'KMS.ThrottlingException'],
    // 409 is a race of two conditional writes. Gateways send 425 and 499.
    statuses: [408, 409, 425, 429, 499],
  },
  {
    // A process that freezes between signing and sending gets this once.
    kind: 'passing',
    codes: ['RequestTimeTooSkewed', 'RequestExpired'],
    advice: "set this machine's clock",
  },
  {
    kind: 'passing',
    codes: ['XAmzContentSHA256Mismatch', 'BadDigest', 'IncompleteBody'],
    advice: 'uploads are damaged in transit; check the network and proxies',
  },
  {
    // Amazon redirects to a new bucket until the DNS knows it.
    kind: 'passing',
    codes: ['TemporaryRedirect', 'Redirect'],
    advice: `Goethe follows no redirect, so ${checkPlace}`,
  },
  { kind: 'gone', codes: ['NoSuchBucket'], advice: 'it does not exist; create it first' },
  {
    kind: 'setup',
    statuses: [501],
    advice: 'its server lacks conditional writes, or another part of S3',
  },
  {
    kind: 'setup',
    codes: [
      'PermanentRedirect',
      'AuthorizationHeaderMalformed',
      'IllegalLocationConstraintException',
    ],
    statuses: [301],
    advice: checkPlace,
  },
  {
    kind: 'archived',
    codes: ['InvalidObjectState'],
    advice:
      'an object of the log is in an archive class. Bring the objects back from the archive, and ' +
      'remove the rule that moves them there',
  },
  {
    kind: 'rights',
    codes: ['AccessDenied', 'AccountProblem', 'AllAccessDisabled', 'InvalidPayer', 'NotSignedUp'],
  },
  {
    kind: 'credentials',
    codes: ['ExpiredToken', 'InvalidToken', 'InvalidTokenId', 'TokenRefreshRequired'],
    statuses: [401, 403],
  },
]

export const notLikeS3 = 'it does not answer like S3, so check its endpoint'

export function refusalOf(answer: Answer): Refusal {
  const { status, headers } = answer
  const code = codeOf(answer)
  const { kind, advice } = ruleFor(status, code)
  const region = String(headers['x-amz-bucket-region'] ?? '')
  const hint = advice === checkPlace && /^[\w-]{1,40}$/.test(region) ? `, which is ${region}` : ''
  const told = `it answers ${status}${code === '' ? '' : ` ${code}`}`
  const hasAdvice = advice !== undefined
  return { kind, reason: hasAdvice ? `${told}; ${advice}${hint}` : told, hasAdvice }
}

function ruleFor(status: number, code: string): Rule {
  const rule =
    rules.find(({ codes }) => codes?.includes(code)) ??
    rules.find(({ statuses }) => statuses?.includes(status))
  if (rule !== undefined && (code !== '' || rule.kind === 'passing')) return rule
  if (status >= 500) return { kind: 'passing' }
  // S3 always names a code. A gateway does not, whether it lacks a backend or limits a rate.
  if (code === '') return { kind: 'passing', advice: notLikeS3 }
  return { kind: 'setup', advice: checkPlace }
}

/** `hasWorked` tells whether the bucket has accepted such a request before. */
export function errorOf(
  url: string,
  { kind, reason, hasAdvice }: Refusal,
  hasWorked: boolean,
): GoetheError {
  if (kind === 'passing' || (kind === 'setup' && hasWorked))
    return unavailable(url, reason, { hasAdvice })
  if (kind === 'gone' && hasWorked) return placeGone(url, reason)
  if (kind === 'setup' || kind === 'gone' || kind === 'archived') return unusable(url, reason)
  return bucketError(
    kind === 'rights' ? 'GOETHE_FORBIDDEN' : 'GOETHE_UNAUTHENTICATED',
    `The bucket ${url} refuses the credentials: ${reason}. They must be valid, and allow ` +
      'listing, reading, writing and deleting objects',
  )
}

/** Returns '' for text that does not look like a code, because it might be a secret. */
export function codeOf({ body }: Answer): string {
  const code = textOf(body.subarray(0, 4096).toString(), 'Code')
  return /^(KMS\.|X)?[A-Z][a-z][A-Za-z\d]{1,60}$/.test(code) ? code : ''
}
