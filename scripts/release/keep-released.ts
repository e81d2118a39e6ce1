// `npm run keep-released`: replaces the interfaces in tests/released/recorded with the present ones. Run it on the
// sources of a release. CI then checks that the next release stays compatible with them.
import { keepReleasedProtocol } from '../build/proto.ts'
import { runTool } from '../support/run.ts'
import { setUp } from '../build/set-up.ts'

const reports = await setUp()
if (reports.some(({ result }) => result !== 'ok')) process.exit(1)
await keepReleasedProtocol()
await runTool('vitest/vitest.mjs', ['run', 'released/released.test', 'released/postgres-'], {
  loud: true,
  env: { ...process.env, GOETHE_TEST_KEEP_RELEASED: 'true' },
})
