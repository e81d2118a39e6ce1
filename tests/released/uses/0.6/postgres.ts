import {
  type LogAudit,
  type MissingRight,
  type PostgresSource,
  type SchemaUpgrade,
  type WithinOptions,
  inspectDatabase,
  openPostgresLog,
  upgradeSchema,
} from '@goethe/postgres'
import { workflows } from '@goethe/workflows'

interface Statements {
  query(text: string, values?: unknown[]): Promise<{ rows: any[] }>
  exec(text: string): Promise<{ rows: any[] }[]>
}

export interface PGlite extends Statements {
  readonly waitReady: Promise<void>
  readonly closed: boolean
  transaction<Result>(
    work: (transaction: Statements & { rollback(): Promise<void> }) => Promise<Result>,
  ): Promise<Result>
}

export async function appendSideBySide(database: PGlite): Promise<boolean> {
  const log = await openPostgresLog(database)
  log.on('append', ({ lastId }) => console.log(lastId))
  const options: WithinOptions = { visible: 'afterCommit' }
  const flows = workflows(log, { double: (_run, input: number) => 2 * input })
  await database.transaction(async (transaction) => {
    await log.within(transaction, options).append('orders', 'Faust')
    await log.within(transaction, { visible: 'atCommit' }).append('orders', 'Egmont')
    await flows.startWithin(transaction, 'double', 'one', 1, { tags: ['order:1'] })
  })
  const { writable, pendingErasures } = await log.status()
  return writable && pendingErasures === 0
}

export async function upgradeAndAudit(source: PostgresSource): Promise<string[]> {
  const upgrade: SchemaUpgrade = await upgradeSchema(source, { schema: 'events' })
  const state = await inspectDatabase(source, { audit: true })
  const audit: LogAudit = state.log!.audit!
  console.log(upgrade.id, upgrade.earlierVersion, upgrade.version, state.isNeon)
  console.log(audit.newestSchemaVersion, audit.mayWrite, audit.incompleteTable, audit.leftAppends)
  return [
    ...audit.missingRights.map(({ right, kind, name }: MissingRight) => `${right} ${kind} ${name}`),
    ...audit.missingRoutines,
    ...audit.missingRelations,
    ...audit.missingTriggers,
    ...audit.tablesWithRowSecurity,
    ...audit.tablesWithBadIdentity,
  ]
}
