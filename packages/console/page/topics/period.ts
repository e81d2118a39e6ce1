import { type Answer, useAnswer } from '../parts/use-answer.js'
import { idText } from '../server/ids.js'
import type { RequestOptions } from '../server/request.js'
import { may } from '../server/rights.js'
import { boundaryOf } from './boundary.js'
import type { EventFilter, Period } from './event-filter.js'

/** The period between From and To. `since` and `until` take no sequence and no cursor, so this looks those up. */
export function usePeriod(filter: EventFilter): Answer<Period> {
  const { topic, prefix, from, to } = filter
  async function boundOf(
    field: 'From' | 'To',
    text: string | undefined,
    options: RequestOptions,
  ): Promise<string | undefined> {
    if (text === undefined) return undefined
    const { bound, kind } = await boundaryOf(field, text, filter, options)
    // A time ago counts from the server's clock, and stays relative in a copied command.
    if (kind === 'time') return text
    return kind === 'end' && field === 'To' ? undefined : idText(bound)
  }
  const isReadable = topic === undefined || may('read', topic)
  return useAnswer(isReadable ? JSON.stringify([topic, prefix, from, to]) : undefined, {
    load: async (_key, options) => ({
      since: await boundOf('From', from, options),
      until: await boundOf('To', to, options),
    }),
  })
}
