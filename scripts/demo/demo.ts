// `npm run demo`: installs and builds what is missing, and then runs the demo of a log embedded in
// a program. Arguments after `npm run demo --` go to the demo.
import { fileURLToPath } from 'node:url'
import { setUp } from '../build/set-up.ts'

const reports = await setUp()
if (reports.some(({ result }) => result !== 'ok')) process.exit(1)

const demo = new URL('../../examples/commits/demo.mjs', import.meta.url)
process.argv[1] = fileURLToPath(demo)
await import(demo.href)
