import { useEffect, useRef } from 'preact/hooks'
import type { Cursor } from '../server/answers.js'
import { keyOf } from '../server/cursors.js'

export interface Lag {
  readonly time: number
  readonly value: number
}

/** Samples of each chart; older ones go. */
const samplesMax = 900

/** Remembers the lag of each consumer while the page is open. */
export function useLags(
  cursors: readonly Cursor[] | undefined,
): ReadonlyMap<string, readonly Lag[]> {
  const lags = useRef(new Map<string, Lag[]>())
  useEffect(() => {
    const time = Date.now() / 1000
    for (const cursor of cursors ?? []) {
      const samples = lags.current.get(keyOf(cursor)) ?? []
      lags.current.set(keyOf(cursor), [...samples, { time, value: cursor.lag }].slice(-samplesMax))
    }
  }, [cursors])
  return lags.current
}
