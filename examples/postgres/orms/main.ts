// Opens the library that the argument names, and places an order for each line [order, item] of its input.
import { createInterface } from 'node:readline'
import { MikroORM } from '@mikro-orm/postgresql'
import { isGoetheError, openPostgresLog } from 'goethe/postgres'
import { Sequelize } from 'sequelize'
import { DataSource } from 'typeorm'
import * as withMikroOrm from './with-mikro-orm.ts'
import * as withSequelize from './with-sequelize.ts'
import * as withTypeOrm from './with-typeorm.ts'

const url = process.env.DATABASE_URL!
const log = await openPostgresLog(url)

const libraries = {
  async TypeORM() {
    const db = await new DataSource({ type: 'postgres', url }).initialize()
    return withTypeOrm.placeOrder.bind(undefined, db, log)
  },
  async Sequelize() {
    return withSequelize.placeOrder.bind(undefined, new Sequelize(url, { logging: false }), log)
  },
  async MikroORM() {
    const { em } = await MikroORM.init({ clientUrl: url, discovery: { warnWhenNoEntities: false } })
    return withMikroOrm.placeOrder.bind(undefined, em, log)
  },
}
const placeOrder = await libraries[process.argv[2] as keyof typeof libraries]()

for await (const line of createInterface(process.stdin)) {
  const [order, item] = JSON.parse(line) as [string, string]
  const outcome = await placeOrder(order, item).then(
    ({ topic }) => `placed ${topic}`,
    (error: unknown) => (isGoetheError(error) ? error.code : 'failed'),
  )
  console.log(`=> ${outcome}`)
}
process.exit()
