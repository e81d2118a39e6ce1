// `npm run nemesis`: installs and builds what is missing, and then injects faults into a cluster of
// real processes.
//
//     npm run nemesis                             runs for five minutes, with a random seed
//     npm run nemesis -- --minutes 20 --seed 4711
import { parseArgs } from 'node:util'
import { installDebian, nemesisPackages } from '../programs/install-debian.ts'
import { runTool } from '../support/run.ts'
import { setUp } from '../build/set-up.ts'
import { step } from '../support/step.ts'

const options = {
  minutes: { type: 'string', default: '5' },
  seed: { type: 'string', default: String(Math.trunc(Math.random() * 1e6)) },
} as const
const { minutes, seed } = parseArgs({ options }).values
for (const [name, value] of Object.entries({ minutes, seed })) {
  if (Number(value) > 0) continue
  console.error(`--${name} must be a number above 0, not '${value}'.`)
  process.exit(1)
}

const reports = await setUp()
reports.push(
  await step('tools', 'Checking the tools that simulate several machines', async () => {
    return (await installDebian(nemesisPackages)).join(' ')
  }),
)
if (reports.some(({ result }) => result !== 'ok')) process.exit(1)

const env = { ...process.env, NEMESIS_MINUTES: minutes, NEMESIS_SEED: seed }
const args = ['run', 'tests/nemesis/', '--reporter=verbose', '--disable-console-intercept']
await runTool('vitest/vitest.mjs', args, { env, loud: true }).catch(() => {
  process.exitCode = 1
})
