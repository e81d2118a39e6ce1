import type { BasicLogApi } from '../src/contract/api/api.js'
import { fold } from '../src/contract/decide/fold.js'
import { KeptStates } from '../src/contract/decide/kept-states.js'

/** How many of three kept states a client has after a dry run, a redaction, a deletion and its end. */
export async function keptAfterErasures(client: BasicLogApi): Promise<number[]> {
  const match = { tags: ['person'] }
  for (const topic of ['a', 'b', 'c']) {
    await client.append(topic, match)
    await fold(client, topic, { cache: 'any', initial: () => 0, evolve: () => 1 })
  }
  const sizes: number[] = []
  for (const call of [
    () => client.redact('a', { match, reason: 'asked', keepTags: [], dryRun: true }),
    () => client.redact('a', { match, reason: 'asked', keepTags: [] }),
    () => client.deleteTopic('b'),
    () => client.close(),
  ]) {
    await call()
    sizes.push(KeptStates.of(client, undefined).size)
  }
  return sizes
}
