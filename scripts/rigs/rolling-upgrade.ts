// `npm run rolling-upgrade -- DIR`: upgrades a cluster of the built checkout DIR under load, and rolls it back.
import { pathToFileURL } from 'node:url'
import { setUp } from '../build/set-up.ts'

if ((await setUp()).some(({ result }) => result !== 'ok')) process.exit(1)
const { bundleSources } = await import('../../tests/bundle-sources.ts')
await import(pathToFileURL(await bundleSources('upgrade')).href)
