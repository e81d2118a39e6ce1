// Builds the package `goethe` in bundle/dist. The root package runs this as its scripts `prepare`
// and `prepack`.
//
// npm runs `prepare` when somebody installs the repository from its git URL, in a clone that has
// only the dependencies of the root. Other package managers run `prepack`. With `--no-dts`, the
// build leaves out the declarations, which the container image does not need.
import './check-node.mjs'

const { existsSync, rmSync } = await import('node:fs')
const { join } = await import('node:path')
const { root, run } = await import('./run.mjs')
const { pnpm } = await import('./set-up.mjs')
const { cacheFolder, filesIn, unlessDone } = await import('./unless-done.mjs')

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
  const sources = ['bundle', 'packages'].flatMap((name) => filesIn(join(root, name)))
  const inputs = [...sources, join(root, 'pnpm-lock.yaml')]
  const options = process.argv.slice(2)
  const entries = [
    'index',
    'web',
    'event-stream',
    'projections',
    'emmett',
    'schemas',
    'opentelemetry',
    'testing',
  ]
  const declarations = options.includes('--no-dts') ? [] : entries.map((name) => `${name}.d.ts`)
  const programs = [...entries, 'main', 'health-check'].map((name) => `${name}.js`)
  const outputs = [...programs, ...declarations].map((name) => join(folder, 'dist', name))
  await unlessDone('bundle', inputs, outputs, cacheFolder, async () => {
    const tsup = join(folder, 'node_modules/tsup/dist/cli-default.js')
    // Everything in this folder is packed, and the names of chunks change with their content, so
    // old chunks must go.
    rmSync(join(folder, 'dist'), { recursive: true, force: true })
    await run(process.execPath, [tsup, ...options], { cwd: folder })
  })
}
