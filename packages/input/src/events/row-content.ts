/**
 * Compares the rows of an input with the events of a log. Times count to the millisecond, as the log keeps them.
 *
 * A server with schemas stores the output of a schema instead of the row itself, and says so in the event's metadata.
 */
import { hash } from 'node:crypto'
import { msOfTime } from '@goethe/core/internal/basics'
import { textOf } from '@goethe/protocol/text'
import type { InputEvent } from './new-event.js'
import { contradicts, isSameValue, outlineOf, valueOf } from './same-values.js'

/** What a row and an event have in common. */
type Content = Pick<InputEvent, 'payload' | 'attributes'>

export function millisecondOf(time: bigint): number {
  return msOfTime(time)
}

/** Whether the payloads have the same values, if a number counts as each text that means it. */
export function hasSamePayload(row: Content, event: Content): boolean {
  if (hasSameBytes(row, event)) return true
  const [text, storedText] = [textOf(row.payload), textOf(event.payload)]
  if (text === undefined || storedText === undefined) return false
  const [value, stored] = [valueOf(text), valueOf(storedText)]
  // The text of a single cell, such as 1.250, may only look like JSON.
  return isSameValue(value, stored) || isSameValue(value, storedText) || isSameValue(text, stored)
}

/** Whether the event is the row. The bytes decide, unless a schema has written them. */
export function hasSameContent(row: Content, event: Content): boolean {
  return (isSchemaOutput(event) || hasSameBytes(row, event)) && hasSameValues(row, event)
}

/** Whether the event is the row, or would be with another --number-field. */
export function hasSameValues(row: Content, event: Content): boolean {
  return hasSameAttributes(row, event) && hasSamePayload(row, event)
}

/**
 * Whether a schema may have made this output from the row. The event records whether its schema would change the output
 * again, as one does that renames or computes values. Its payload then says nothing about the row.
 */
export function mayBeOutputOf(row: Content, event: Content): boolean {
  if (!hasSameAttributes(row, event)) return false
  if (String(event.attributes?.metadata?.['schemaVersion']).endsWith(' (output)')) return true
  return !contradicts(valueOf(textOf(row.payload) ?? ''), valueOf(textOf(event.payload) ?? ''))
}

function hasSameBytes(row: Content, event: Content): boolean {
  return Buffer.compare(row.payload, event.payload) === 0
}

function hasSameAttributes(row: Content, event: Content): boolean {
  const [tags, stored] = [row.attributes?.tags ?? [], event.attributes?.tags ?? []]
  return (
    row.attributes?.type === event.attributes?.type &&
    // A schema adds the tags that it declares.
    (isSchemaOutput(event) || tags.length === stored.length) &&
    tags.every((tag) => stored.includes(tag)) &&
    isSameValue(userMetadataOf(row), userMetadataOf(event))
  )
}

/** Whether the payload is what a schema has made of the given one. */
export function isSchemaOutput({ attributes }: Content): boolean {
  return attributes?.metadata?.['schemaoutput'] !== undefined
}

/** Like `digestOf`, but it is equal for all that `hasSameValues` accepts, and for a few others. */
export function roughDigestOf(timeMs: number, content: Content, withTags: boolean): number {
  const { payload, attributes } = content
  const text = textOf(payload)
  if (text === undefined) return digestOf(timeMs, content)
  const labels = JSON.stringify([attributes?.type, withTags && (attributes?.tags.toSorted() ?? [])])
  const outline = labels + outlineOf([valueOf(text), userMetadataOf(content)])
  return digestOf(timeMs, { payload: Buffer.from(outline) })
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

/** Leaves out the fields that schemas write. */
function userMetadataOf({ attributes }: Content): unknown {
  const members = Object.entries(attributes?.metadata ?? {})
  const own = members.filter(([name]) => !/^schema(output|fields|Version)$/.test(name))
  return valueOf(JSON.stringify(Object.fromEntries(own)))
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
