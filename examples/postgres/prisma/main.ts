import { PrismaPg } from '@prisma/adapter-pg'
import { isGoetheError, openPostgresLog } from 'goethe/postgres'
import { Pool } from 'pg'
import { PrismaClient } from './generated/client.ts'
import { placeOrder } from './with-prisma.ts'

// Prisma and the log share one pool.
const pool = new Pool({ connectionString: process.env.DATABASE_URL })
// Without these listeners, a restart of the database ends the process.
pool.on('error', (error) => console.error(error.message))
pool.on('connect', (client) => client.on('error', () => {}))
const prisma = new PrismaClient({ adapter: new PrismaPg(pool) })
const log = await openPostgresLog(pool)

await prisma.stock.create({ data: { item: 'Faust', count: 5 } })
const order = () => placeOrder(prisma, log, 'order-17', 'Faust')
console.log((await order()).lastSequence) //=> 1

// The same order again: its COMMIT fails, and PostgreSQL rolls back the row and the mail too.
const error = await order().catch((refusal: unknown) => refusal)
console.log(isGoetheError(error, 'GOETHE_CONFLICT')) //=> true
console.log(await prisma.stock.findMany()) //=> [ { item: 'Faust', count: 4 } ]
console.log((await log.read('mails').toArray()).length) //=> 1

await log.close()
await prisma.$disconnect()
await pool.end()
