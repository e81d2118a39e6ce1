/** Trims, deletions, redactions and retention settings. They remove only notes, which no projection reads. */
import type { EventLog } from '@goethe/core'
import type { World } from '../world.js'

export const notes = { prefix: 'notes-' }

export type Edit = 'trim' | 'deleteTopic' | 'redact' | 'setRetention'

/** Resolves with the texts that are gone, or with undefined if the log has nothing to edit. `count` is never the same. */
export async function edit(
  { random }: World,
  log: EventLog,
  kind: Edit,
  count: number,
): Promise<string[] | undefined> {
  const events = await log.read(kind === 'setRetention' ? '*' : notes).toArray()
  const whole = events.filter((event) => event.text() !== '')
  if (whole.length === 0) return undefined
  const picked = random.pick(whole)
  const { topic } = picked
  if (kind === 'setRetention') {
    await log.setRetention(topic, { count: 1000 + count })
    return []
  }
  if (kind === 'redact') {
    await log.redact(topic, { match: { types: [picked.type!] }, reason: 'asked', keepTags: [] })
    return [picked.text()]
  }
  await (kind === 'trim'
    ? log.trim(topic, { before: events.at(-1)!.id + 1n })
    : log.deleteTopic(topic))
  return whole.filter((event) => event.topic === topic).map((event) => event.text())
}
