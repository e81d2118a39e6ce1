// `npm run bank`: runs generated workflows against a bank outside the log, and checks whom they have paid.
import { pathToFileURL } from 'node:url'
import { buildReleasedWorkflows, hasLastRelease } from '../programs/released-engine.ts'
import { setUpTools } from '../build/set-up.ts'

if (process.argv.includes('--help')) {
  console.log(`npm run bank                              2,000 fresh seeds
npm run bank -- --from 4711 --trace       one seed, with all that happens
npm run bank -- --way mixed --seeds 500   beside the last release; \`--way released\` runs that release alone
npm run bank -- --log postgres --seeds 50  in PostgreSQL; \`--log directory\` runs in a directory
npm run bank -- --sagas                   only cancelled sagas, which must refund their charges
npm run bank -- --undos                   only sagas that declare their refunds with \`undo\``)
  process.exit(0)
}

if ((await setUpTools()).result !== 'ok') process.exit(1)
if (hasLastRelease()) process.argv.push('--released', await buildReleasedWorkflows())
const { bundleSources } = await import('../../tests/bundle-sources.ts')
await import(pathToFileURL(await bundleSources('bank')).href)
