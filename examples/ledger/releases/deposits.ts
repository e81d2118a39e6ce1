import { z } from 'zod'
import { Deposit } from '../events.ts'

/** Version 2 of `Deposited`. It is a version, so that code without currencies can never take dollars for euros. */
export const DepositWithCurrency = Deposit.extend({ currency: z.enum(['EUR']).default('EUR') })

export const inEuros = (data: Deposit) => ({ currency: 'EUR' as const, ...data })
