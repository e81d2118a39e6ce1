import { linkTo } from '../parts/route.js'
import { idText } from '../server/ids.js'
import { covers, readableScopes } from '../server/rights.js'

/** Leads to an event among its neighbours. */
export function linkToEvent({ topic, id }: { topic: string; id: string }): string {
  return linkTo(['topics', topic], { at: idText(id), order: 'oldest' })
}

/** Leads to the events of the user's widest grant that has this topic. */
export function linkToAllEvents(topic: string, query: Readonly<Record<string, string>>): string {
  const scope = readableScopes().find((one) => covers(one, topic))
  return linkTo(['events'], { in: scope === '*' ? undefined : scope, ...query })
}
