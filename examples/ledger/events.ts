import type { BasicLogApi } from 'goethe/core'
import { withSchemas } from 'goethe/schemas'
import { z } from 'zod'

export const Id = z.string().regex(/^[\w-]{1,64}$/)
export const OfAccount = z.object({ account: Id })
export const Owner = OfAccount.extend({ name: z.string().min(1).max(200) })
/** A deposit, transfer, hold or standing order has the idempotency key of its request as `id`. */
export const Reference = OfAccount.extend({ id: Id })
export const Deposit = Reference.extend({ cents: z.int().min(1).max(100_000_000) })
export const Payment = Deposit.extend({ to: Id })
export const Hold = Payment.extend({ seconds: z.int().min(1).max(2_592_000) })
export const Order = Payment.extend({ day: z.int().min(1).max(28) })
const MonthlyPayment = Payment.extend({ month: z.string() })

export type Owner = z.infer<typeof Owner>
export type Reference = z.infer<typeof Reference>
export type Deposit = z.infer<typeof Deposit>
export type Payment = z.infer<typeof Payment>
export type Hold = z.infer<typeof Hold>
export type Order = z.infer<typeof Order>

export const tagOf = (account: string): string => `account:${account}`
const one = ({ account }: { account: string }): string[] => [tagOf(account)]
// One event is both the debit and the credit, so no crash can separate them.
const both = ({ account, to }: Payment): string[] => [tagOf(account), tagOf(to)]

/** The types of the events that move money. */
export const bookings = ['Deposited', 'Transferred', 'HoldCaptured', 'OrderPaid'] as const

export const schemas = {
  // The topic `owners` has the personal data. No rule reads it, so it can be erased.
  OwnerNamed: { schema: Owner, tags: one },
  // The topic `ledger` has all other events, and keeps them for ever.
  Opened: { schema: OfAccount, tags: one },
  Deposited: { schema: Deposit, tags: one },
  Transferred: { schema: Payment, tags: both },
  HoldPlaced: { schema: Hold, tags: one },
  HoldCaptured: { schema: Payment, tags: both },
  HoldExpired: { schema: Reference, tags: one },
  OrderPlaced: { schema: Order, tags: one },
  OrderDue: { schema: Payment, tags: one },
  OrderPaid: { schema: MonthlyPayment, tags: both },
  OrderBounced: { schema: MonthlyPayment, tags: one },
  OrderCancelled: { schema: Reference, tags: one },
}

export function withEvents(log: BasicLogApi) {
  return withSchemas(log, schemas)
}

export type Ledger = ReturnType<typeof withEvents>
