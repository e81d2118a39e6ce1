// Builds the package `goethe` in bundle/dist. The root package runs this as its scripts `prepare`
// and `prepack`.
//
// npm runs `prepare` when somebody installs the repository from its git URL, in a clone that has
// only the dependencies of the root. Other package managers run `prepack`. With `--no-dts`, the
// build leaves out the declarations, which the container image does not need.
import { existsSync } from 'node:fs'
import { join } from 'node:path'
import { root, run } from '../support/run.ts'
import { pnpm } from './set-up.ts'
import { buildBundle, declareBundle } from './build-bundle.ts'

const event = process.env.npm_lifecycle_event
const isDevelopersInstall =
  event === 'prepare' && process.env.npm_config_user_agent?.startsWith('pnpm/')
// `npx goethe` in a clone also runs `prepare`, but uses the command that `npm start` has built.
const usesBuiltCommand =
  process.env.npm_command === 'exec' &&
  event === 'prepare' &&
  existsSync(join(root, 'packages/cli/dist/main.js'))
if (!isDevelopersInstall && !usesBuiltCommand) await bundle()

async function bundle() {
  const folder = join(root, 'bundle')
  if (!existsSync(join(folder, 'node_modules'))) {
    // Without CI, pnpm asks for confirmation before it changes what npm has installed.
    const env = { ...process.env, CI: 'true' }
    const install = ['install', '--frozen-lockfile', '--filter', '@goethe/bundle...']
    await run('npx', ['--yes', pnpm, ...install], { env })
  }
  await buildBundle()
  if (!process.argv.includes('--no-dts')) await declareBundle()
}
