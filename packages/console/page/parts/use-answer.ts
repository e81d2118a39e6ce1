import { useCallback, useEffect, useRef, useState } from 'preact/hooks'
import { type RequestOptions, type ServerError, call, isTransient } from '../server/request.js'
import { Store } from '../store.js'

/** What is known of an answer. The old one stays while the next one is on its way, and during an outage. */
export interface Answer<Result> {
  readonly result: Result | undefined
  readonly problem: string | undefined
  readonly isLoading: boolean
  /** Asks again. */
  readonly reload: () => void
}

interface AnswerOptions<Result> {
  /** Gets an answer that needs several requests. The path must change whenever these do. */
  readonly load?: (path: string, options: RequestOptions) => Promise<Result>
  /** Asks again this often. */
  readonly everyMs?: number | undefined
  /** For a search that may read much: the longer it takes, the longer is the pause before the next one. */
  readonly isCostly?: boolean
  /** Asks again when this has changed, but lets a running request end first. */
  readonly version?: unknown
  /** Does not ask again after an action. */
  readonly ignoresActions?: boolean
}

interface State<Result> {
  readonly path?: string
  readonly result?: Result | undefined
  readonly error?: ServerError
  /** The number of transient errors in a row. */
  readonly failures?: number
  readonly tookMs?: number
  readonly isLoading: boolean
}

/** Asking again cancels the running request, so a slow one gets this much time. */
const slowAnswerMs = 30_000
const retryMsMin = 500
const retryMsMax = 10_000
/** After a costly answer, the pause is so many times as long as its request, up to a bound. */
const pausePerCostMs = 20
const costlyPauseMsMax = 30_000

const actionCount = new Store(0)

/** Makes all answers on the page load again. An action may change any of them. */
export function refreshAnswers(): void {
  actionCount.set(actionCount.value + 1)
}

/**
 * Gets an answer of the server, and the next one when the path changes, after each action, and after a transient error.
 * Without a path, there is none.
 */
export function useAnswer<Result>(
  path: string | undefined,
  { everyMs, isCostly, version, ignoresActions, load = call }: AnswerOptions<Result> = {},
): Answer<Result> {
  const [known, setKnown] = useState<State<Result>>({ isLoading: false })
  const [asked, setAsked] = useState(0)
  const actions = actionCount.use()
  const askedVersion = useRef(version)
  // The page must not show the answer for another path, and the first rendering comes before the effect.
  const ofPath = (state: State<Result>): State<Result> =>
    state.path === path ? state : { isLoading: path !== undefined }
  useEffect(() => {
    askedVersion.current = version
    if (path === undefined) {
      setKnown({ isLoading: false })
      return undefined
    }
    const ending = new AbortController()
    const { signal } = ending
    setKnown((before) => ({ ...ofPath(before), path, isLoading: true }))
    const beganMs = performance.now()
    load(path, { signal }).then(
      (result) => {
        const tookMs = performance.now() - beganMs
        if (!signal.aborted) setKnown({ path, result, tookMs, isLoading: false })
      },
      (error: ServerError) => {
        if (signal.aborted) return
        setKnown(({ result, failures = 0 }) => ({
          path,
          error,
          isLoading: false,
          ...(isTransient(error) && { result, failures: failures + 1 }),
        }))
      },
    )
    return () => {
      ending.abort()
    }
  }, [path, asked, ignoresActions ? 0 : actions])
  const reload = useCallback(() => {
    setAsked((count) => count + 1)
  }, [])
  const { result, error, failures, tookMs = 0, isLoading } = ofPath(known)
  useEffect(() => {
    if (!isLoading && askedVersion.current !== version) reload()
  }, [version, known])
  const retryMs = failures && Math.min(retryMsMin * 2 ** failures, retryMsMax, everyMs ?? Infinity)
  const restMs = isCostly ? Math.min(tookMs * pausePerCostMs, costlyPauseMsMax) : 0
  const pauseMs = retryMs ?? (everyMs && Math.max(everyMs, restMs))
  useRepetition(reload, pauseMs && isLoading ? slowAnswerMs : pauseMs)
  return { result, problem: error?.message, isLoading, reload }
}

/** A hidden tab rests, and catches up when it is shown. */
function useRepetition(repeat: () => void, everyMs: number | undefined): void {
  useEffect(() => {
    if (everyMs === undefined) return undefined
    const repeatIfShown = (): void => {
      if (!document.hidden) repeat()
    }
    const timer = setInterval(repeatIfShown, everyMs)
    document.addEventListener('visibilitychange', repeatIfShown)
    return () => {
      clearInterval(timer)
      document.removeEventListener('visibilitychange', repeatIfShown)
    }
  }, [everyMs])
}
