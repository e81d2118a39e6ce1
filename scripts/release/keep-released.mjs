// `npm run keep-released`: replaces the interfaces in tests/released/recorded with the present ones. Run it on the
// sources of a release. CI then checks that the next release stays compatible with them.
import '../support/check-node.mjs'

// Imported after the check of Node.js, because an old version cannot parse these modules.
const { keepReleasedProtocol } = await import('../build/proto.mjs')
const { runTool } = await import('../support/run.mjs')
const { setUp } = await import('../build/set-up.mjs')

const reports = await setUp()
if (reports.some(({ result }) => result !== 'ok')) process.exit(1)
await keepReleasedProtocol()
await runTool('vitest/vitest.mjs', ['run', 'released/released.test', 'released/postgres-'], {
  loud: true,
  env: { ...process.env, GOETHE_TEST_KEEP_RELEASED: 'true' },
})
