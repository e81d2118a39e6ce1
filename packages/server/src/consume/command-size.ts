import { GoetheError } from '@goethe/core'
import type { ConsumeCommand } from '@goethe/protocol'

/**
 * The most delivery numbers in one command. A worker holds at most 10,000 deliveries, and a
 * command can name each once in `acks`, `nacks`, `extends` and `releases`.
 */
export const commandNumbersMax: number = 4 * 10_000

export function assertCommandSize({
  acks,
  nacks,
  extends: extensions,
  releases,
}: ConsumeCommand): void {
  const count = acks.length + nacks.length + extensions.length + releases.length
  if (count <= commandNumbersMax) return
  throw new GoetheError(
    'GOETHE_INVALID_ARGUMENT',
    `A command refers to ${count} deliveries, but can refer to at most ${commandNumbersMax}`,
  )
}
