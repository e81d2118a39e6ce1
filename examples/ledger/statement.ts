import { changeOf } from './account.ts'
import { type Ledger, bookings, tagOf } from './events.ts'

export interface Statement {
  lines: { type: string; time: Date; id: string; change: number }[]
  /** The `before` of the next page, unless this is the last one. */
  next: string | undefined
}

/** A page of bookings, newest first. New bookings do not shift the later pages. */
export async function statementOf(
  log: Ledger,
  account: string,
  { before, limit }: { before?: bigint | undefined; limit: number },
): Promise<Statement> {
  const events = await log
    .read('ledger', {
      match: { types: bookings, tags: [tagOf(account)] },
      from: before === undefined ? 'end' : { before },
      reverse: true,
      limit: limit + 1,
      consistency: 'linearizable',
    })
    .toArray()
  const page = events.slice(0, limit)
  return {
    lines: page.map(({ type, time, data }) => ({
      type,
      time,
      change: changeOf(account, data),
      ...data,
    })),
    next: events.length > limit ? page.at(-1)?.id.toString() : undefined,
  }
}
