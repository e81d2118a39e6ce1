/** A token has the id of a worker and the number of one of its deliveries. */
import { GoetheError } from '@goethe/core'

/**
 * Calls `act` for each worker with its numbers. `act` returns the numbers of the deliveries that had already ended, and
 * this function returns their tokens.
 */
export async function actOnTokens(
  tokens: readonly string[],
  act: (id: string, numbers: readonly number[]) => Promise<readonly number[]>,
): Promise<string[]> {
  const byWorker = new Map<string, number[]>()
  for (const token of new Set(tokens)) {
    const [, id, number] = /^([\da-f-]{36})\.(\d{1,15})$/.exec(token) ?? []
    if (id === undefined) {
      throw new GoetheError(
        'GOETHE_INVALID_ARGUMENT',
        `'${token.slice(0, 60)}' is not the token of a delivery; pass the token that came with the event`,
      )
    }
    const numbers = byWorker.get(id)
    if (numbers === undefined) byWorker.set(id, [Number(number)])
    else numbers.push(Number(number))
  }
  const expired = [...byWorker].map(async ([id, numbers]) =>
    (await act(id, numbers)).map((number) => `${id}.${number}`),
  )
  return (await Promise.all(expired)).flat()
}
