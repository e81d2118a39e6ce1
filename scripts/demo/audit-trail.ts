// `npm run audit-trail`: installs and builds what is missing, and then runs the example of an audit trail in a
// directory. With `-- --postgres`, it starts a temporary server instead. It also takes the address of a database.
import { setUp } from '../build/set-up.ts'
import { postgresForDemo } from './postgres-for-demo.ts'

const reports = await setUp()
if (reports.some(({ result }) => result !== 'ok')) process.exit(1)

if (process.argv[2] === '--postgres') {
  process.argv[2] = process.argv[3] ?? (await postgresForDemo('audit-trail'))
}
await import('../../examples/audit/main.mjs')
