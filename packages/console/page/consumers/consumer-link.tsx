import type { JSX } from 'preact'
import { linkTo } from '../parts/route.js'
import type { Cursor } from '../server/answers.js'
import { keyOf, topicsOf } from '../server/cursors.js'

/** Names a consumer with its topics, and leads to its details. */
export function ConsumerLink({ cursor }: { cursor: Cursor }): JSX.Element {
  return (
    <>
      <a href={linkTo(['consumers'], { consumer: keyOf(cursor) })}>{cursor.consumer}</a> of{' '}
      {topicsText(cursor)}
    </>
  )
}

export function topicsText(cursor: Cursor): string {
  return cursor.topic === '*' ? 'all topics' : topicsOf(cursor).join(', ')
}
