/** Turns a typed position into an id, which means the same in both orders and in all topics. */
import { positionOfText } from '@goethe/core/internal'
import type { EventPlace, LogStatus } from '../server/answers.js'
import { type CursorList, cursorsPathOf } from '../server/cursors.js'
import { pathOf } from '../server/path.js'
import { type RequestOptions, call } from '../server/request.js'

interface Boundary {
  /** The events before the position have lower ids. */
  readonly id: bigint
  /** 'time' stands for a time or an id, and 'end' for the end or a sequence beyond it. */
  readonly kind: 'time' | 'event' | 'end'
}

/** An error names the `field` of the form. */
export async function boundaryOf(
  field: string,
  text: string,
  topic: string | undefined,
  options: RequestOptions,
): Promise<Boundary> {
  const parsed = positionOfText(text, BigInt(Date.now()) * 1_000_000n)
  if ('expected' in parsed)
    throw new Error(`"${field}" is '${text}', but should be ${parsed.expected}`)
  const { value } = parsed
  if (typeof value === 'bigint') return { id: value, kind: 'time' }
  if (value === 'start') return { id: 0n, kind: 'event' }
  if (typeof value === 'object' && 'after' in value)
    return { id: BigInt(value.after) + 1n, kind: 'event' }
  // Before the seek, so that an event which arrives meanwhile comes after the end.
  const { lastId } = await call<LogStatus>('v1/status', options)
  const end: Boundary = { id: BigInt(lastId) + 1n, kind: 'end' }
  if (value === 'end') return end
  if (topic === undefined) {
    throw new Error(
      `"${field}" is '${text}', which is a position in one topic. Open that topic, or enter a time or an id`,
    )
  }
  // The server reads an unknown cursor as the start, which would hide a wrong name.
  if (typeof value === 'object' && 'cursor' in value) {
    const { cursors } = await call<CursorList>(
      cursorsPathOf({ topic, consumer: value.cursor }),
      options,
    )
    const cursor = cursors.find((one) => one.topic === topic) ?? cursors[0]
    if (cursor === undefined)
      throw new Error(`"${field}" is '${text}', but this topic has no such cursor`)
    return { id: BigInt(cursor.id) + 1n, kind: 'event' }
  }
  const path = pathOf(['v1', 'topics', topic, 'seek'], { at: text })
  const { event } = await call<{ event: EventPlace | null }>(path, options)
  return event === null ? end : { id: BigInt(event.id), kind: 'event' }
}
