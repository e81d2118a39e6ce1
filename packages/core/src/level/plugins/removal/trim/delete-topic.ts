/**
 * Deletes a topic in three phases. The log trims the events, erases their copies in other places, and then removes the topic's
 * other entries in one batch. After a crash between these, the topic still exists, so the caller can delete it again.
 *
 * With `lastId`, the last event stays until that batch. So a crash leaves no empty topic, which a sweep of old events would never find.
 *
 * Without `lastId`, a new event makes it begin again. A busy topic would never go, so that batch then takes new events too.
 */
import {
  type DeleteConditions,
  hasOtherLastEvent,
  hasScheduledEvents,
  isHeldTopic,
} from '../../../../contract/removal/delete-conditions.js'
import { hasOpenReplays } from '../../../../contract/removal/open-replays.js'
import { existingTopic } from '../../../read/topic-catalog.js'
import { eraseFormerWaiting, hasWaiting, removeWaitingOf } from '../erasure/waiting-events.js'
import { firstReplayHold, holderOf } from '../trim-holds.js'
import type { EventCopies } from './event-copies.js'
import { letterHolderOf } from './letter-expiry.js'
import { dropPrevented } from './prevented-events.js'
import { TopicRemains } from './topic-remains.js'
import type { RemovalContext } from './trim-queue.js'

/**
 * Deletes a topic with everything that belongs to it. It refuses while dead letters in the topic wait for their consumer. An import
 * passes no `copies`: it refuses nothing, and its export has the redacted dead letters.
 */
export async function deleteTopic(
  context: RemovalContext,
  topic: string,
  conditions: DeleteConditions = { lastId: undefined, ifUnused: false },
  copies?: EventCopies,
): Promise<void> {
  await assertExists(context, topic)
  let takesNewEvents = false
  const attempt = (hasNewHold: () => boolean): Promise<boolean> =>
    tryToDelete(context, topic, { ...conditions, takesNewEvents }, copies, () => !hasNewHold())
  while (!(await context.cursors.holds.during(topic, attempt))) {
    if (conditions.lastId !== undefined) await assertExists(context, topic)
    else takesNewEvents = true
  }
}

/** Resolves with false if a new event or a new hold has come between. */
async function tryToDelete(
  context: RemovalContext,
  topic: string,
  { lastId: expected, ifUnused, takesNewEvents }: DeleteConditions & { takesNewEvents: boolean },
  copies: EventCopies | undefined,
  mayGoOn: () => boolean,
): Promise<boolean> {
  const { lastId } = await context.states.load(topic)
  if (expected !== undefined && lastId !== expected) throw hasOtherLastEvent(topic, lastId)
  const replay = copies && (await firstReplayHold(context, topic))
  if (replay !== undefined) throw hasOpenReplays(topic, replay.consumer)
  if (ifUnused) await assertUnused(context, topic)
  const isPlain = expected === undefined && !ifUnused
  // A scheduled event whose `unless` finds one of these events would come after the deletion, so it is dropped first. A
  // plain deletion keeps the recurring ones, because a program may delete a topic to resume them.
  // An export has the scheduled events that its source has kept.
  if (copies) await dropPrevented(context, topic, lastId, 'edit', isPlain)

  const keptId = expected === undefined ? undefined : lastId
  const order = { topic, throughId: lastId, effect: 'edit', mayGoOn, isOfDeletion: true } as const
  const trim = keptId === undefined ? order : { ...order, throughId: lastId - 1n }
  if ((await context.trims.run(trim)).status === 'stopped') return false
  if (!ifUnused) await removeWaitingOf(context, topic)
  await copies?.erase(lastId, keptId)

  // This is the last batch. The events that go only with it get their copies erased afterwards, by `eraseLate`.
  const deletion = new TopicRemains(context, topic, { ifUnused, takesNewEvents })
  const { status } = await context.trims.run({ deletion, ...order })
  if (keptId !== undefined && status !== 'stopped')
    await copies?.eraseLate(lastId, deletion.letterTopics)
  else if (takesNewEvents && status === 'deleted')
    await copies?.eraseLate(deletion.throughId, deletion.letterTopics)
  return status === 'deleted'
}

/** A topic without events may still have scheduled events or a retention. */
async function assertExists(context: RemovalContext, topic: string): Promise<void> {
  const { states, format, earlyRetentions } = context
  if ((await states.load(topic)).record !== undefined || (await hasWaiting(context, topic))) return
  // The files may still have old copies of its scheduled events.
  if (format.has('schedules')) await eraseFormerWaiting(context, topic)
  if (!earlyRetentions.byTopic.has(topic)) await existingTopic(states, topic)
}

async function assertUnused(context: RemovalContext, topic: string): Promise<void> {
  const consumer =
    (await holderOf(context, topic, context.holdBoundId())) ??
    (await letterHolderOf(context, topic))
  if (consumer !== undefined) throw isHeldTopic(topic, consumer)
  if (await hasWaiting(context, topic)) throw hasScheduledEvents(topic)
}
