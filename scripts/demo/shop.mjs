// `npm run shop`: installs and builds what is missing, and then runs the example of a shop.
import '../support/check-node.mjs'

// Imported after the check of Node.js, because an old version cannot parse these modules.
const { setUp } = await import('../build/set-up.mjs')

const reports = await setUp()
if (reports.some(({ result }) => result !== 'ok')) process.exit(1)

await import('../../examples/shop/main.ts')
