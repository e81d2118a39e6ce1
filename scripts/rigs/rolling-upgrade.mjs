// `npm run rolling-upgrade -- DIR`: upgrades a cluster of the built checkout DIR under load, and rolls it back.
import '../support/check-node.mjs'

// Imported after the check of Node.js, because an old version cannot parse these modules.
const { pathToFileURL } = await import('node:url')
const { setUp } = await import('../build/set-up.mjs')

if ((await setUp()).some(({ result }) => result !== 'ok')) process.exit(1)
const { bundleSources } = await import('../../tests/bundle-sources.mjs')
await import(pathToFileURL(await bundleSources('upgrade')).href)
