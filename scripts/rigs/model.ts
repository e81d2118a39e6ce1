// `npm run model`: bundles the model test with the sources of the packages, and runs it.
// Arguments after `npm run model --` go to the model. `--help` lists them.
import { pathToFileURL } from 'node:url'
import { parseArgs } from 'node:util'
import { setUpTools } from '../build/set-up.ts'

if ((await setUpTools()).result !== 'ok') process.exit(1)
const { bundleModel } = await import('../../tests/model/bundle.ts')
const { checkout } = parseArgs({ options: { checkout: { type: 'string' } }, strict: false }).values
const file = await bundleModel(typeof checkout === 'string' ? checkout : undefined)
await import(pathToFileURL(file).href)
