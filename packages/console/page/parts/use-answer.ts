/**
 * The hook with which all pages load data from the server. It polls, retries after transient errors, and loads again
 * after each action of the user. An answer is the result of such a load, with its error and its progress.
 */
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
/** With `isCostly`, the pause is this many times as long as the last request took, up to a bound. */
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
  const [current, setCurrent] = useState<State<Result>>({ isLoading: false })
  const [reloads, setReloads] = useState(0)
  const actions = actionCount.use()
  const loadedVersion = useRef(version)
  // The page must not show the answer for another path, and the first rendering comes before the effect.
  const ofPath = (state: State<Result>): State<Result> =>
    state.path === path ? state : { isLoading: path !== undefined }
  useEffect(() => {
    loadedVersion.current = version
    if (path === undefined) {
      setCurrent({ isLoading: false })
      return undefined
    }
    const ending = new AbortController()
    const { signal } = ending
    setCurrent((before) => ({ ...ofPath(before), path, isLoading: true }))
    const beganMs = performance.now()
    load(path, { signal }).then(
      (result) => {
        const tookMs = performance.now() - beganMs
        if (!signal.aborted) setCurrent({ path, result, tookMs, isLoading: false })
      },
      (error: ServerError) => {
        if (signal.aborted) return
        setCurrent(({ result, failures = 0 }) => ({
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
  }, [path, reloads, ignoresActions ? 0 : actions])
  const reload = useCallback(() => {
    setReloads((count) => count + 1)
  }, [])
  const { result, error, failures, tookMs = 0, isLoading } = ofPath(current)
  useEffect(() => {
    if (!isLoading && loadedVersion.current !== version) reload()
  }, [version, current])
  const retryMs = failures && Math.min(retryMsMin * 2 ** failures, retryMsMax, everyMs ?? Infinity)
  const restMs = isCostly ? Math.min(tookMs * pausePerCostMs, costlyPauseMsMax) : 0
  const pauseMs = retryMs ?? (everyMs && Math.max(everyMs, restMs))
  useRepetition(reload, pauseMs && isLoading ? slowAnswerMs : pauseMs)
  return { result, problem: error?.message, isLoading, reload }
}

/** A hidden tab does not poll, and loads at once when it is shown. */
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
