import { type StoredEventOf, decide } from 'goethe/core'
import type { Library, Loan } from './events.ts'

export const loanMs = 14 * 86_400_000
export class Refused extends Error {}

/** The state: who has which book, from the events of this book or this member. */
function openLoans({ book, member }: Loan) {
  return {
    match: [{ tags: [`book:${book}`] }, { tags: [`member:${member}`] }],
    initial: () => new Map<string, string>(),
    evolve(loans: Map<string, string>, { type, data }: StoredEventOf<Library>) {
      if (type === 'Lent') loans.set(data.book, data.member)
      if (type === 'Returned') loans.delete(data.book)
      return loans
    },
  }
}

export async function lend(log: Library, data: Loan): Promise<void> {
  await decide(log, 'loans', openLoans(data), (loans) => {
    if (loans.get(data.book) === data.member) return [] // a repeated request
    if (loans.has(data.book)) throw new Refused('The book is out')
    if (loans.size >= 3) throw new Refused('The member has three books')
    return {
      events: [{ type: 'Lent', data }],
      schedule: [{ key: data.book, event: { type: 'Overdue', data }, delayMs: loanMs }],
    }
  })
}

export async function giveBack(log: Library, data: Loan): Promise<void> {
  await decide(log, 'loans', openLoans(data), (loans) => {
    if (loans.get(data.book) !== data.member) return []
    return { events: [{ type: 'Returned', data }], unschedule: [{ key: data.book }] }
  })
}
