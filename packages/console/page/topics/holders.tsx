import type { JSX } from 'preact'
import { Fact } from '../parts/fact.js'
import { linkTo } from '../parts/route.js'
import { useAnswer } from '../parts/use-answer.js'
import { type CursorList, keyOf } from '../server/cursors.js'
import { pathOf } from '../server/path.js'
import { may } from '../server/rights.js'

/** The consumers that keep retention and trims away from a topic. Each links to the page that can release it. */
export function Holders({ topic }: { topic: string }): JSX.Element | null {
  const maySee = may('consume', topic) || may('admin', topic)
  const { result } = useAnswer<CursorList>(
    maySee ? pathOf(['v1', 'cursors'], { topic }) : undefined,
  )
  const holders = result?.cursors.filter(({ hold }) => hold) ?? []
  if (holders.length === 0) return null
  return (
    <Fact name="Held by">
      {holders.map((cursor, at) => (
        <span key={keyOf(cursor)}>
          {at > 0 && ', '}
          <a href={linkTo(['consumers', cursor.consumer], { of: cursor.topic })}>
            {cursor.consumer}
          </a>
        </span>
      ))}
    </Fact>
  )
}
