/** Release 0.14 has copied the `ageMs` and `bytes` of a topic to its dead letters. Such a copy is no retention of their own. */
import { letterTopicOf, orphanMark } from '../../../contract/consumer/letter-topic.js'
import type { TrimContext } from '../trim-context.js'
import { retentionOf, storeRetention } from './retention.js'

/** Call this before the retention of `source` changes, because only a comparison reveals the copy. */
export async function clearCopiedRetention(context: TrimContext, source: string): Promise<void> {
  if (context.upgradedAt() === 0n) return
  const letters = letterTopicOf(source)
  const copy = (await context.states.load(letters)).record?.retention
  if (!copy) return
  await clearCopiedRetention(context, letters)
  const { ageMs, bytes } = (await retentionOf(context, source)) ?? {}
  const isSame = copy.count === undefined && copy.ageMs === ageMs && copy.bytes === bytes
  if (isSame || copy.count === orphanMark) await storeRetention(context, letters, null)
}
