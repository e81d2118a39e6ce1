import postgres from '@prisma/orm-postgres/runtime'
import { contractFromJson } from '@prisma/orm-postgres/static'
import { isGoetheError, openPostgresLog } from 'goethe/postgres'
import { Pool } from 'pg'
import type { Contract } from './contract.d.ts'
import contract from './contract.json' with { type: 'json' }
import { placeOrder } from './with-prisma.ts'

// Prisma and the log share one pool.
const pool = new Pool({ connectionString: process.env.DATABASE_URL })
// Without these listeners, a restart of the database ends the process.
pool.on('error', (error) => console.error(error.message))
pool.on('connect', (client) => client.on('error', () => {}))
const db = postgres({ contract: contractFromJson<Contract>(contract), pg: pool })
const log = await openPostgresLog(pool)

await db.orm.public.Stock.create({ item: 'Faust', count: 5 })
const order = () => placeOrder(db, log, 'order-17', 'Faust')
console.log((await order()).lastSequence) //=> 1

// The same order again: its COMMIT fails, and PostgreSQL rolls back the row and the mail too.
const error = await order().catch((refusal: unknown) => refusal)
console.log(isGoetheError(error, 'GOETHE_CONFLICT')) //=> true
console.log(await db.orm.public.Stock.all()) //=> [ { count: 4, item: 'Faust' } ]
console.log((await log.read('mails').toArray()).length) //=> 1

await log.close()
await db.close()
await pool.end()
