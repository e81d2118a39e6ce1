import { check } from '../check.js'
import type { History } from './history.js'
import { type Span, isBefore } from './span.js'

/** Checks that bytes have no secret of an event that was erased before they were taken. */
export function judgeBytes(history: History, where: string, bytes: Buffer, taken: Span): void {
  for (const event of history.events) {
    if (event.secret === '' || !isBefore(history.erasureOf(event), taken)) continue
    check('Erasure is finished', !bytes.includes(event.secret), where, taken, 'has', event)
  }
}
