// `npm run webhooks`: installs and builds what is missing, and then runs the example of an outbox with webhooks.
// It starts a temporary server, unless you name a database: npm run webhooks -- postgres://…
import { setUp } from '../build/set-up.ts'
import { postgresForDemo } from './postgres-for-demo.ts'

const reports = await setUp()
if (reports.some(({ result }) => result !== 'ok')) process.exit(1)

const address = process.argv[2] ?? (await postgresForDemo('webhooks'))
const { showWebhooks } = await import('../../examples/webhooks/demo.mjs')
await showWebhooks(address)
