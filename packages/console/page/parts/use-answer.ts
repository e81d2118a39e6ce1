import { useCallback, useEffect, useRef, useState } from 'preact/hooks'
import { type RequestOptions, type ServerError, call } from '../server/request.js'

/** What is known of an answer. The old one stays while the next one is on its way. */
export interface Answer<Result> {
  readonly result: Result | undefined
  readonly problem: string | undefined
  /** The error code of the problem. */
  readonly code?: string
  readonly isLoading: boolean
  /** Asks again. */
  readonly reload: () => void
}

interface AnswerOptions<Result> {
  /** Gets an answer that needs several requests. The path must change whenever these do. */
  readonly load?: (path: string, options: RequestOptions) => Promise<Result>
  /** Asks again this often. */
  readonly everyMs?: number | undefined
}

/** Asking again cancels the running request, so a slow one gets this much time. */
const slowAnswerMs = 30_000

/** Gets an answer of the server, and the next one when the path changes. Without a path, there is none. */
export function useAnswer<Result>(
  path: string | undefined,
  { everyMs, load = call }: AnswerOptions<Result> = {},
): Answer<Result> {
  const [state, setState] = useState<Omit<Answer<Result>, 'reload'>>(nothing)
  const [asked, setAsked] = useState(0)
  const shown = useRef<string | undefined>(undefined)
  useEffect(() => {
    if (path === undefined) {
      setState(nothing)
      return undefined
    }
    const ending = new AbortController()
    const { signal } = ending
    // The page must not show the answer for another path.
    setState(({ result }) => ({
      result: shown.current === path ? result : undefined,
      problem: undefined,
      isLoading: true,
    }))
    load(path, { signal }).then(
      (result) => {
        if (signal.aborted) return
        shown.current = path
        setState({ result, problem: undefined, isLoading: false })
      },
      ({ message, code }: ServerError) => {
        if (!signal.aborted) {
          setState((before) => ({ ...before, problem: message, code, isLoading: false }))
        }
      },
    )
    return () => {
      ending.abort()
    }
  }, [path, asked])
  const reload = useCallback(() => {
    setAsked((count) => count + 1)
  }, [])
  const waitMs = everyMs && (state.isLoading ? slowAnswerMs : everyMs)
  useEffect(() => {
    if (waitMs === undefined) return undefined
    const timer = setInterval(() => {
      if (!document.hidden) reload()
    }, waitMs)
    return () => {
      clearInterval(timer)
    }
  }, [waitMs])
  useEffect(() => {
    if (everyMs === undefined) return undefined
    const catchUp = (): void => {
      if (!document.hidden) reload()
    }
    document.addEventListener('visibilitychange', catchUp)
    return () => {
      document.removeEventListener('visibilitychange', catchUp)
    }
  }, [everyMs])
  // The first rendering with a new path comes before the effect.
  return { ...state, result: shown.current === path ? state.result : undefined, reload }
}

const nothing = { result: undefined, problem: undefined, isLoading: false }
