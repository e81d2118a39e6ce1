/** Finds the cursors with a hold that read a topic. */
import type { CursorDescription, EventLogApi } from '@goethe/core'
import { selects, topicsOfCursor } from '@goethe/core/internal/arguments'
import { cursorPages } from '../listing/cursor-pages.js'

/** For so few topics, the list of all cursors may cost more than a list for each. */
const singleListsMax = 5

type Hold = CursorDescription

/** The holds of one topic, or of all. */
export async function listHolds(log: EventLogApi, topic: string | undefined): Promise<Hold[]> {
  const holds: Hold[] = []
  for await (const page of cursorPages(log, topic)) holds.push(...page.filter(mayKeepEvents))
  return holds
}

/** Almost every consumer has the default hold of 14 days (`boundedHold`), so it counts only while work is left. */
function mayKeepEvents(cursor: CursorDescription): boolean {
  const { hold, boundedHold, waiting, isWaitingPartial, inFlight, running } = cursor
  return hold || Boolean(boundedHold && (waiting || isWaitingPartial || inFlight || running))
}

/**
 * Returns a function that finds the holds of a topic. Each listing of cursors counts the lag of each cursor in all its
 * topics, which is slow. So after the first few topics, the function lists all cursors once and keeps the result.
 */
export function holdsOfManyTopics(log: EventLogApi): (topic: string) => Promise<Hold[]> {
  let singleLists = 0
  let all: Promise<(topic: string) => Hold[]> | undefined
  return async (topic) => {
    if (singleLists++ < singleListsMax) return listHolds(log, topic)
    return (await (all ??= listHolds(log, undefined).then(byTopic)))(topic)
  }
}

function byTopic(holds: readonly Hold[]): (topic: string) => Hold[] {
  const named = new Map<string, Hold[]>()
  const wider: Hold[] = []
  for (const hold of holds) {
    const topics = topicsOfCursor(hold.topic)
    const names = topics === '*' ? undefined : typeof topics === 'string' ? [topics] : topics
    if (!Array.isArray(names)) wider.push(hold)
    else for (const name of names as string[]) named.set(name, [...(named.get(name) ?? []), hold])
  }
  return (topic) => [
    ...(named.get(topic) ?? []),
    ...wider.filter((hold) => selects(topicsOfCursor(hold.topic), topic)),
  ]
}
