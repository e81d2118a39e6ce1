// `npm run bucket-kills`: kills a writer and empties its disk, and checks that MinIO has all its events.
//
//     npm run bucket-kills                  100 rounds
//     npm run bucket-kills -- --rounds 10
//     npm run bucket-kills -- --cluster     three servers lose all their disks; needs etcd
//     npm run bucket-kills -- --outage 10   an outage of 10 minutes on a small disk; needs root
//     npm run bucket-kills -- --idle 60     counts the requests of an idle hour
import '../support/check-node.mjs'

// Imported after the check of Node.js, because an old version cannot parse these modules.
const { installCondaProgram } = await import('../programs/conda-programs.mjs')
const { run } = await import('../support/run.mjs')
const { setUp, setUpTools } = await import('../build/set-up.mjs')

const reports = process.argv.includes('--cluster') ? await setUp() : [await setUpTools()]
if (reports.some(({ result }) => result !== 'ok')) process.exit(1)
const { bundleSources } = await import('../../tests/bundle-sources.mjs')
const args = ['--minio', await installCondaProgram('minio'), ...process.argv.slice(2)]
await run(process.execPath, [await bundleSources('bucket'), ...args], { loud: true })
