// `npm run pictures`: installs and builds what is missing, and then takes the pictures of the console. It needs Chromium.
import { setUp } from './set-up.ts'

if ((await setUp()).some(({ result }) => result !== 'ok')) process.exit(1)
await import(new URL('../../tests/browser/pictures.ts', import.meta.url).href)
