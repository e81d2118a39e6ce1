// `npm run campaigns`: fills a disk below a log, and damages its files.
//
//     npm run campaigns                             all of them
//     npm run campaigns -- --damage 1 --from 4711   one seed of one campaign
import { pathToFileURL } from 'node:url'
import { setUpTools } from '../build/set-up.ts'

if ((await setUpTools()).result !== 'ok') process.exit(1)
const { bundleSources } = await import('../../tests/bundle-sources.ts')
await import(pathToFileURL(await bundleSources('campaigns')).href)
