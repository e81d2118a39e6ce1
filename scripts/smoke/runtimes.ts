// Runs tests/smoke/runtime.mjs in Node.js, Bun or Deno.
import { copyFileSync, mkdirSync, rmSync } from 'node:fs'
import { join } from 'node:path'
import { fetchPackage } from '../programs/fetch-package.mjs'
import { Skip, root, run } from '../support/run.ts'
import { cacheFolder } from '../support/unless-done.ts'
import { commandIn } from './project.ts'
import { withServer } from './server-process.ts'

// The makers' own packages. They are pinned here instead of in the lockfile, so that an ordinary
// install does not download them.
const pinned: Record<string, { spec: string; integrity: string } | undefined> = {
  'bun linux x64': {
    spec: '@oven/bun-linux-x64@1.5.0',
    integrity:
      'sha512-D42dKQKqEJGGJ7ECSHkF8BV2M/nTP6ZJPr1p1ph3LHo79R4WPicLRDewd9O7yLRnExExNmr033YebWE8INHAPg==',
  },
  'bun linux arm64': {
    spec: '@oven/bun-linux-aarch64@1.5.0',
    integrity:
      'sha512-2wuCl4uzDRyEcce91YcO/znzgCJPHNQ4tWp8tA24hreFW0jVlOwochNZ4ikPQ7rLFuh13ZpnWj766m3JcrVYhQ==',
  },
  'deno linux x64': {
    spec: '@deno/linux-x64-glibc@2.9.10',
    integrity:
      'sha512-Tb1+MxuGrPT3T7E+tiG0C9W/hbgakzvbkJHI9xPEWlmafODo8S+3FSHxpAQcrXG67/MCpTpB2TR6Lye1xT9S/w==',
  },
  'deno linux arm64': {
    spec: '@deno/linux-arm64-glibc@2.9.10',
    integrity:
      'sha512-FVksZNspfenOxc2eOI8vq/ncg3mdcrh7/0MHU/rS5dCDmesVCgQJdiRoV6dVfvLAka1Qv0RYxG8ss3bLCEX1bQ==',
  },
}

const commands = {
  bun: { file: 'bin/bun', args: ['run', '--no-install'] },
  deno: { file: 'deno', args: ['run', '--allow-all'] },
}

/** Throws if the program fails in the runtime. Resolves with the ways in which it has used a log. */
export async function checkRuntime(runtime: 'node' | 'bun' | 'deno', project: string) {
  const { file, args } =
    runtime === 'node' ? { file: process.execPath, args: [] } : await fetchRuntime(runtime)
  const cwd = join(project, runtime)
  rmSync(cwd, { recursive: true, force: true })
  mkdirSync(cwd)
  copyFileSync(join(root, 'tests/smoke/runtime.mjs'), join(cwd, 'runtime.mjs'))
  const flags = ['--data=remote', '--grpc-port=0', '--http-port=0', '--disk-reserve-bytes=0']
  const serve = [commandIn(project), 'serve', ...flags]
  return withServer(serve, { cwd, ready: /^.*"Goethe is ready".*\n/m }, async ({ ready }) => {
    const { grpc, http } = JSON.parse(ready)
    const addresses = [`goethe://127.0.0.1:${grpc.port}`, `http://127.0.0.1:${http.port}`]
    const env = quietEnvironment(cwd)
    const printed = await run(file, [...args, 'runtime.mjs', ...addresses], { cwd, env })
    const lines = printed.trim().split('\n')
    // A runtime can exit with 0 while the program still waits for a promise.
    if (lines.pop() !== 'done') throw new Error(`The program ended early\n${printed}`)
    return lines.join(', ')
  })
}

/** The variables with which a runtime sends no reports, and keeps its cache in this folder. */
export function quietEnvironment(folder: string) {
  const quiet = { DO_NOT_TRACK: '1', DENO_NO_UPDATE_CHECK: '1', DENO_DIR: join(folder, 'cache') }
  return { ...process.env, ...quiet }
}

export async function fetchRuntime(runtime: 'bun' | 'deno') {
  const pin = pinned[`${runtime} ${process.platform} ${process.arch}`]
  if (pin === undefined) throw new Skip(`no ${runtime} is pinned for this system`)
  const folder = join(cacheFolder, pin.spec.replaceAll(/[@/]/g, '-').slice(1))
  await fetchPackage(folder, pin.spec, pin.integrity).catch((error) => {
    // A release must not pass because a download has failed.
    throw new Error(error.message, { cause: error })
  })
  const { file, args } = commands[runtime]
  return { file: join(folder, file), args }
}
