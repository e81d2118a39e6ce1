// `npm run bank`: runs generated workflows against a bank outside the log, and checks whom they have paid.
import '../support/check-node.mjs'

if (process.argv.includes('--help')) {
  console.log(`npm run bank                              2,000 fresh seeds
npm run bank -- --from 4711 --trace       one seed, with all that happens
npm run bank -- --way mixed --seeds 500   beside the last release; \`--way released\` runs that release alone
npm run bank -- --way mixed --release 0.6  or 0.7, 0.8, 0.9 or 0.10
npm run bank -- --sagas                   only cancelled sagas, which must refund their charges
npm run bank -- --undos                   only sagas that declare their refunds with \`undo\``)
  process.exit(0)
}

// Imported after the check of Node.js, because an old version cannot parse these modules.
const { pathToFileURL } = await import('node:url')
const {
  buildReleasedWorkflows,
  hasLastRelease,
  lastRelease,
  release06,
  release07,
  release08,
  release09,
  release010,
  release011,
} = await import('../programs/released-engine.mjs')
const { setUpTools } = await import('../build/set-up.mjs')

if ((await setUpTools()).result !== 'ok') process.exit(1)
const words = new Set(process.argv.map((word) => word.replace('--release=', '')))
const earlier = Object.entries({
  0.6: release06,
  0.7: release07,
  0.8: release08,
  0.9: release09,
  '0.10': release010,
  0.11: release011,
})
const commit = earlier.find(([version]) => words.has(version))?.[1] ?? lastRelease
if (hasLastRelease()) process.argv.push('--released', await buildReleasedWorkflows(commit))
const { bundleSources } = await import('../../tests/bundle-sources.mjs')
await import(pathToFileURL(await bundleSources('bank')).href)
