// `npm run model`: bundles the model test with the sources of the packages, and runs it.
// Arguments after `npm run model --` go to the model. `--help` lists them.
import '../support/check-node.mjs'

// Imported after the check of Node.js, because an old version cannot parse these modules.
const { pathToFileURL } = await import('node:url')
const { parseArgs } = await import('node:util')
const { setUpTools } = await import('../build/set-up.mjs')

if ((await setUpTools()).result !== 'ok') process.exit(1)
const { bundleModel } = await import('../../tests/model/bundle.mjs')
const { checkout } = parseArgs({ options: { checkout: { type: 'string' } }, strict: false }).values
const file = await bundleModel(typeof checkout === 'string' ? checkout : undefined)
await import(pathToFileURL(file).href)
