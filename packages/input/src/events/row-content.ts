/** Compares the rows of an input with the events of a log. Times count to the millisecond, as the log keeps them. */
import { hash } from 'node:crypto'
import { msOfTime } from '@goethe/core/internal'
import type { InputEvent } from './new-event.js'

/** What a row and an event have in common. */
type Content = Pick<InputEvent, 'payload' | 'attributes'>

export function millisecondOf(time: bigint): number {
  return msOfTime(time)
}

export function hasSamePayload(one: Content, other: Content): boolean {
  return Buffer.compare(one.payload, other.payload) === 0
}

export function hasSameContent(one: Content, other: Content): boolean {
  return hasSamePayload(one, other) && attributesText(one) === attributesText(other)
}

/** Returns 52 bits of a hash of the time and the content. A number takes less memory than a text. */
export function digestOf(timeMs: number, content: Content): number {
  const bytes = Buffer.concat([Buffer.from(`${timeMs}${attributesText(content)}`), content.payload])
  return parseInt(hash('sha1', bytes).slice(0, 13), 16)
}

/** Like `digestOf`, for what the log compares if two events have the same key. */
export function digestOfKeyed({ payload, attributes }: Content): number {
  const labels = JSON.stringify([attributes?.type, attributes?.tags.toSorted() ?? []])
  return digestOf(0, { payload: Buffer.concat([Buffer.from(labels), payload]) })
}

/** The order of the members of the metadata does not count. */
function attributesText({ attributes }: Content): string {
  const { type, tags = [], metadata } = attributes ?? {}
  return JSON.stringify([type, tags, metadata], metadata && withSortedMembers)
}

function withSortedMembers(_name: string, value: unknown): unknown {
  if (typeof value !== 'object' || value === null || Array.isArray(value)) return value
  return Object.fromEntries(Object.entries(value).sort(([one], [other]) => (one < other ? -1 : 1)))
}
