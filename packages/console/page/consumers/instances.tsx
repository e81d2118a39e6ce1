import type { JSX } from 'preact'
import { useEffect, useRef, useState } from 'preact/hooks'
import { useAnswer } from '../parts/use-answer.js'
import type { Cursor } from '../server/answers.js'
import { type ConsumerWork, workPath } from '../server/consumer-work.js'

const refreshMs = 5000

/** How many instances of a consumer run. Each row costs a request, so only those on the screen ask. */
export function Instances({ cursor }: { cursor: Cursor }): JSX.Element {
  const cell = useRef<HTMLTableCellElement>(null)
  const [isVisible, setIsVisible] = useState(false)
  useEffect(() => {
    const observer = new IntersectionObserver((entries) => {
      setIsVisible(entries.at(-1)!.isIntersecting)
    })
    observer.observe(cell.current!)
    return () => {
      observer.disconnect()
    }
  }, [])
  const { result, problem } = useAnswer<ConsumerWork>(isVisible ? workPath(cursor, 0) : undefined, {
    everyMs: refreshMs,
  })
  const shown = problem === undefined ? result?.instances : '?'
  return (
    <td ref={cell} title={problem}>
      {shown === 0 ? <span class={cursor.lag > 0 ? 'badge delayed' : 'quiet'}>none</span> : shown}
    </td>
  )
}
