/** An event whose id cannot tell its time carries it in its last hidden tag. `format/time-tags.ts` explains them. */
import type { EventAttributes } from './event-attributes.js'

export const timeTagMark = '\u0005'

/** The time of an event in UNIX milliseconds if it is out of order, and otherwise undefined. */
export function carriedMs(attributes: EventAttributes | undefined): number | undefined {
  return (attributes as { readonly timeMs?: number } | undefined)?.timeMs
}
