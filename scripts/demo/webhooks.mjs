// `npm run webhooks`: installs and builds what is missing, and then runs the example of an outbox with webhooks.
// It starts a temporary server, unless you name a database: npm run webhooks -- postgres://…
import '../support/check-node.mjs'

// Imported after the check of Node.js, because an old version cannot parse these modules.
const { setUp } = await import('../build/set-up.mjs')
const { postgresForDemo } = await import('./postgres-for-demo.mjs')

const reports = await setUp()
if (reports.some(({ result }) => result !== 'ok')) process.exit(1)

const address = process.argv[2] ?? (await postgresForDemo('webhooks'))
const { showWebhooks } = await import('../../examples/webhooks/demo.mjs')
await showWebhooks(address)
