import { type StoredEventOf, fold } from 'goethe/core'
import { type Deposit, type Ledger, type Payment, tagOf } from './events.ts'

/** A rule does not allow the request. */
export class Refused extends Error {}

export class UnknownAccount extends Error {
  constructor(account: string) {
    super(`There is no account ${account}`)
  }
}

/** It has only open holds and orders, so it does not grow with the account's age. */
export interface Account {
  isOpen: boolean
  balance: number
  holds: Map<string, { payment: Payment; untilMs: number }>
  orders: Set<string>
}

/** How `decide` and `fold` get the state. With `cache`, they read only the new events. */
export function stateOf(account: string) {
  return {
    cache: 'account',
    match: { tags: [tagOf(account)] },
    initial: (): Account => ({ isOpen: false, balance: 0, holds: new Map(), orders: new Set() }),
    evolve(state: Account, { type, data, time }: StoredEventOf<Ledger>): Account {
      if (type === 'Deposited' || type === 'Transferred') state.balance += changeOf(account, data)
      if (type === 'HoldCaptured' || type === 'OrderPaid') state.balance += changeOf(account, data)
      // The recipient of a payment may have a hold with the same id.
      if (data.account !== account) return state
      if (type === 'Opened') state.isOpen = true
      if (type === 'HoldPlaced')
        state.holds.set(data.id, { payment: data, untilMs: time.getTime() + data.seconds * 1000 })
      if (type === 'HoldCaptured' || type === 'HoldExpired') state.holds.delete(data.id)
      if (type === 'OrderPlaced') state.orders.add(data.id)
      if (type === 'OrderCancelled') state.orders.delete(data.id)
      return state
    },
  }
}

export async function loadAccount(log: Ledger, account: string): Promise<Account> {
  const { state } = await fold(log, 'ledger', stateOf(account))
  if (!state.isOpen) throw new UnknownAccount(account)
  return state
}

export function changeOf(account: string, booking: Deposit | Payment): number {
  return 'to' in booking && booking.to !== account ? -booking.cents : booking.cents
}

/** After an outage, a request can overtake the event `HoldExpired`. So the time counts too. */
export function openHoldsOf({ holds }: Account): Payment[] {
  return [...holds.values()]
    .filter(({ untilMs }) => Date.now() < untilMs)
    .map(({ payment }) => payment)
}

export function availableOf(state: Account, holds = openHoldsOf(state)): number {
  return holds.reduce((rest, { cents }) => rest - cents, state.balance)
}
