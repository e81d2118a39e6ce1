import { isGoetheError } from '@goethe/core'
import { isDamage } from '@goethe/store'

/** Whether an error of a member's database says that stored bytes are wrong, so that a retry cannot help. */
export function isStoreDamage(error: unknown): error is Error {
  if (isGoetheError(error)) return isDamage(error)
  return (error as { code?: string } | undefined)?.code === 'LEVEL_CORRUPTION'
}
