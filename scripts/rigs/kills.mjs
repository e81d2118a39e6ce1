// `npm run kills`: kills processes that share a directory, and checks that nothing is lost or doubled.
//
//     npm run kills                 200 kills
//     npm run kills -- --kills 20
import '../support/check-node.mjs'

// Imported after the check of Node.js, because an old version cannot parse these modules.
const { pathToFileURL } = await import('node:url')
const { setUpTools } = await import('../build/set-up.mjs')

if ((await setUpTools()).result !== 'ok') process.exit(1)
const { bundleSources } = await import('../../tests/bundle-sources.mjs')
await import(pathToFileURL(await bundleSources('sharing')).href)
