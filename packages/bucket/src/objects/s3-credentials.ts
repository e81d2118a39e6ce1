/** Keeps the credentials of a bucket, and renews them in time. A source that fails or hangs is asked again. */
import type { Clock, GoetheError } from '@goethe/core'
import { elapsedMsOf } from '@goethe/core/internal/basics'
import { unavailable } from './object-store.js'
import { bucketError } from './bucket-error.js'

export interface BucketCredentials {
  readonly accessKeyId: string
  readonly secretAccessKey: string
  readonly sessionToken?: string | undefined
  /** When the credentials expire. The log asks for new ones a minute earlier, and at least every five minutes. */
  readonly expiration?: Date | undefined
}

export type CredentialsSource = () => BucketCredentials | Promise<BucketCredentials>

export interface SigningKeys {
  readonly accessKeyId: string
  readonly secretAccessKey: string
  readonly sessionToken?: string
}

/** Why a source has no credentials. Unlike the other errors of a source, it is known to have no secret. */
export class NoCredentials extends Error {
  /** True if the failure may be transient, so that the request is worth a retry. */
  readonly mayPass: boolean
  /** True if the reason names the remedy. */
  readonly hasAdvice: boolean

  constructor(reason: string, { mayPass = false, hasAdvice = false } = {}) {
    super(reason)
    this.mayPass = mayPass
    this.hasAdvice = hasAdvice
  }
}

/** How long a request waits for the source. A later answer serves the next request. */
export const answerMs = 20_000
const renewalMs = 5 * 60_000
const earlyMs = 60_000
/** While the old credentials work, the source is asked at most once in this time. */
const pauseMs = 1000
const silent =
  'the source of its credentials does not answer; check the function, the profile or the role'
const invalid =
  'set AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY, or check what the option `credentials` returns'

/** Times are UNIX milliseconds, because the monotonic clock may stand while a machine sleeps. */
interface Kept {
  readonly keys: SigningKeys
  readonly expiresAt: number
  renewAt: number
}

export class RenewedCredentials {
  readonly #url: string
  readonly #source: CredentialsSource
  readonly #clock: Clock
  readonly #elapsedMs: () => number
  readonly #waiting = new Set<() => void>()
  #kept: Kept | undefined
  #request: { readonly answer: Promise<SigningKeys>; readonly since: number } | undefined
  #hasWorked = false
  #isClosed = false

  constructor(url: string, source: CredentialsSource, clock: Clock) {
    this.#url = url
    this.#source = source
    this.#clock = clock
    this.#elapsedMs = elapsedMsOf(clock)
  }

  /** No request waits for a renewal while the old credentials work. */
  async current(): Promise<SigningKeys> {
    if (this.#isClosed) throw unavailable(this.#url, 'the log has closed')
    const kept = this.#kept
    const now = this.#now()
    if (kept === undefined || now >= kept.expiresAt) return this.#inTime(this.#ask())
    if (now >= kept.renewAt) {
      kept.renewAt = now + pauseMs
      this.#ask().catch(() => undefined)
    }
    return kept.keys
  }

  /** Has the next request begin a renewal, because other keys may have more permissions. */
  doubt(keys: SigningKeys): void {
    if (this.#kept?.keys === keys) this.#kept.renewAt = 0
  }

  /** Resolves with undefined if the source has only the keys that the server has refused. */
  async insteadOf(refused: SigningKeys): Promise<SigningKeys | undefined> {
    // The refusal may pass, so the old keys stay until the source has others.
    const isKept = this.#kept?.keys === refused && !this.#isClosed
    const keys = await (isKept ? this.#inTime(this.#ask()) : this.current())
    return JSON.stringify(keys) === JSON.stringify(refused) ? undefined : keys
  }

  close(): void {
    this.#isClosed = true
    for (const stop of this.#waiting) stop()
  }

  #now(): number {
    return Number(this.#clock.now() / 1_000_000n)
  }

  /** Callers share one request to the source, until it is overdue. */
  #ask(): Promise<SigningKeys> {
    const since = this.#elapsedMs()
    if (this.#request === undefined || since - this.#request.since >= answerMs) {
      const answer: Promise<SigningKeys> = this.#fetch().finally(() => {
        if (this.#request?.answer === answer) this.#request = undefined
      })
      this.#request = { answer, since }
    }
    return this.#request.answer
  }

  async #fetch(): Promise<SigningKeys> {
    let found: Partial<BucketCredentials> | undefined
    try {
      found = await this.#source()
    } catch (error) {
      throw this.#failure(error instanceof NoCredentials ? error : failureOfFunction(error))
    }
    const { accessKeyId, secretAccessKey, sessionToken, expiration } = found ?? {}
    if (!isPrintable(accessKeyId) || !secretAccessKey || !isPrintable(sessionToken || '-'))
      throw this.#failure(new NoCredentials(invalid))
    const keys = { accessKeyId, secretAccessKey, ...(sessionToken && { sessionToken }) }
    const now = this.#now()
    const expiresAt = Number(expiration) || Infinity
    const renewAt = Math.max(Math.min(now + renewalMs, expiresAt - earlyMs), now + pauseMs)
    this.#kept = { keys, expiresAt, renewAt }
    this.#hasWorked = true
    return keys
  }

  /** A source that has worked before is in an outage. */
  #failure({ message, mayPass, hasAdvice }: NoCredentials): GoetheError {
    if (mayPass || this.#hasWorked)
      return unavailable(this.#url, `it has no credentials: ${message}`, { hasAdvice })
    return bucketError(
      'GOETHE_UNAUTHENTICATED',
      `The bucket ${this.#url} has no valid credentials: ${message}`,
    )
  }

  #inTime(answer: Promise<SigningKeys>): Promise<SigningKeys> {
    return new Promise((resolve, reject) => {
      const end = (): void => {
        cancel()
        this.#waiting.delete(stop)
      }
      const stop = (): void => {
        end()
        if (this.#request?.answer === answer) this.#request = undefined
        reject(unavailable(this.#url, silent, { hasAdvice: true }))
      }
      const cancel = this.#clock.setTimer(stop, answerMs, 'background')
      this.#waiting.add(stop)
      void answer.then(resolve, reject).finally(end)
    })
  }
}

/** `fetch` has the code in the cause of its error. */
export function isNetworkFailure(error: unknown, causesMax = 4): boolean {
  const { code, name, cause } = Object(error) as { code?: unknown; name?: unknown; cause?: unknown }
  const network =
    /^E(CONN|HOST|NET|NOTFOUND|AI_|PIPE|TIMEDOUT|MFILE)|^UND_ERR_(SOCKET|\w+_TIMEOUT)|Timeout/
  if ([code, name].some((text) => typeof text === 'string' && network.test(text))) return true
  return cause !== undefined && causesMax > 0 && isNetworkFailure(cause, causesMax - 1)
}

/** The error itself may have a secret. */
function failureOfFunction(error: unknown): NoCredentials {
  return isNetworkFailure(error)
    ? new NoCredentials('the function in the option `credentials` cannot reach its server', {
        mayPass: true,
      })
    : new NoCredentials('the function in the option `credentials` throws an error')
}

function isPrintable(text: unknown): text is string {
  return typeof text === 'string' && /^[!-~]+$/.test(text)
}
