import type { BasicLogApi } from 'goethe/core'
import { withSchemas } from 'goethe/schemas'
import { z } from 'zod'

const Loan = z.object({ book: z.string(), member: z.string() })
export type Loan = z.infer<typeof Loan>

const ofLoan = {
  schema: Loan,
  tags: ({ book, member }: Loan) => [`book:${book}`, `member:${member}`],
}

export function withEvents(log: BasicLogApi) {
  return withSchemas(log, { Lent: ofLoan, Returned: ofLoan, Overdue: ofLoan })
}

export type Library = ReturnType<typeof withEvents>
