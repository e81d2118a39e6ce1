import type { LogEvent } from '@goethe/core'
import type { TimeZone } from '@goethe/core/internal/arguments'
import { JsonText } from './json-line.js'
import type { Colors } from './colors.js'
import {
  type PayloadForm,
  escapeControls,
  payloadFields,
  onOneLine,
  showPayload,
} from './payload.js'
import { formatZonedTime } from './zoned-time.js'

/**
 * Returns an event as JSON fields for programs. `export` writes the same fields, and `import` reads
 * them.
 */
export function eventFields(event: LogEvent, form: PayloadForm): object {
  const { topic, id, sequence, time, payload } = event
  const place = { topic, id, sequence, time: time.toISOString() }
  return { ...place, ...attributeFields(event), ...payloadFields(payload, form) }
}

/** Returns the type, tags and metadata that the event has. */
function attributeFields({ attributes }: LogEvent): object {
  if (attributes === undefined) return {}
  const { type, tags, metadataJson } = attributes
  return {
    ...(type !== undefined && { type }),
    ...(tags.length > 0 && { tags }),
    ...(metadataJson !== undefined && { metadata: new JsonText(onOneLine(metadataJson)) }),
  }
}

interface LineStyle {
  form: PayloadForm
  withTopic: boolean
  colors: Colors
  timeZone?: TimeZone | undefined
}

/**
 * Formats an event as one line for people: its time, topic, sequence, type and tags, then the payload, and at the end
 * the metadata, which is often long.
 */
export function eventLine(
  event: LogEvent,
  { form, withTopic, colors, timeZone }: LineStyle,
): string {
  const topic = withTopic ? `${colors.cyan(escapeControls(event.topic))} ` : ''
  const place = `${colors.dim(formatZonedTime(event.time, timeZone))} ${topic}${colors.dim(`#${event.sequence}`)}`
  const payload = showPayload(event.payload, form)
  if (event.attributes === undefined) return `${place} ${payload}`
  const { type, tags, metadataJson } = event.attributes
  return [
    place,
    ...(type === undefined ? [] : [colors.bold(escapeControls(type))]),
    ...(tags.length === 0 ? [] : [colors.cyan(`[${escapeControls(tags.join(', '))}]`)]),
    ...(payload === '' ? [] : [payload]),
    ...(metadataJson === undefined
      ? []
      : [colors.dim(`metadata ${escapeControls(onOneLine(metadataJson))}`)]),
  ].join(' ')
}
