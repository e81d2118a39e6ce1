import type { ConsumerOptions, Delivery } from '@goethe/core'
import type { SettlingAction } from '@goethe/core/internal/consumer'

/** Leaves out the stack of a nack that makes no dead letter, because the log would drop it. */
export function sentAction(
  action: SettlingAction,
  { attempt }: Delivery,
  { maxAttempts = Infinity }: ConsumerOptions,
): SettlingAction {
  if (action.action !== 'nack') return action
  const isLast = action.permanent || attempt >= maxAttempts
  return isLast ? action : { ...action, stack: undefined }
}
