// `npm run campaigns`: fills a disk below a log, and damages its files.
//
//     npm run campaigns                             all of them
//     npm run campaigns -- --damage 1 --from 4711   one seed of one campaign
import '../support/check-node.mjs'

// Imported after the check of Node.js, because an old version cannot parse these modules.
const { pathToFileURL } = await import('node:url')
const { setUpTools } = await import('../build/set-up.mjs')

if ((await setUpTools()).result !== 'ok') process.exit(1)
const { bundleSources } = await import('../../tests/bundle-sources.mjs')
await import(pathToFileURL(await bundleSources('campaigns')).href)
