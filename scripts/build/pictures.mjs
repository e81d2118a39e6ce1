// `npm run pictures`: installs and builds what is missing, and then takes the pictures of the console. It needs Chromium.
import '../support/check-node.mjs'

// Imported after the check of Node.js, because an old version cannot parse these modules.
const { setUp } = await import('./set-up.mjs')

if ((await setUp()).some(({ result }) => result !== 'ok')) process.exit(1)
await import(new URL('../../tests/browser/pictures.mjs', import.meta.url).href)
