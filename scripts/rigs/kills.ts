// `npm run kills`: kills processes under load, and checks that the log keeps its promises.
//
//     npm run kills                             processes that share a directory
//     npm run kills -- workflows --rounds 4     another folder of tests/kills, with its options
//
// tests/README.md describes each kind and its options.
import { installCondaProgram } from '../programs/conda-programs.ts'
import { run } from '../support/run.ts'
import { setUp, setUpTools } from '../build/set-up.ts'

const args = process.argv.slice(2)
const name = args[0]?.startsWith('-') ? 'sharing' : (args.shift() ?? 'sharing')

/** Servers run from the built packages, and all other processes from the sources. */
const startsServers = new Map([
  ['sharing', false],
  ['postgres', false],
  ['postgres-servers', true],
  ['limits', false],
  ['jobs', !args.includes('--way') || args.some((word) => /(grpc|http|cluster)$/.test(word))],
  ['expiry', false],
  ['soak', false],
  ['workflows', !args.includes('--way') || args.some((word) => word.endsWith('cluster'))],
  ['bucket', args.includes('--cluster')],
])
if (!startsServers.has(name)) {
  console.error(`The name must be one of ${[...startsServers.keys()].join(', ')}, not '${name}'.`)
  process.exit(1)
}

const reports = startsServers.get(name) ? await setUp() : [await setUpTools()]
if (reports.some(({ result }) => result !== 'ok')) process.exit(1)
if (name === 'bucket') args.unshift('--minio', await installCondaProgram('minio'))
const { bundleSources } = await import('../../tests/bundle-sources.ts')
await run(process.execPath, [await bundleSources(`kills/${name}`), ...args], { loud: true })
