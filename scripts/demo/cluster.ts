// `npm run cluster`: installs and builds what is missing, and then runs three cluster members
// on this machine. Arguments after `npm run cluster --` go to examples/cluster-local.
import { fileURLToPath } from 'node:url'
import { setUp } from '../build/set-up.ts'

const reports = await setUp()
if (reports.some(({ result }) => result !== 'ok')) process.exit(1)

const example = new URL('../../examples/cluster-local/main.mjs', import.meta.url)
process.argv[1] = fileURLToPath(example)
await import(example.href)
