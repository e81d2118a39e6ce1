// The steps of `npm run platforms`.
import { checkBrowserLevel } from './browser-level.ts'
import { checkMountInBun, checkMountInNext, checkMountInNuxt } from './hosts.ts'
import { checkLock } from './lock.ts'
import { checkOtherName } from './names.ts'
import { checkNpmInstall, checkNpmStart } from './npm.ts'
import { checkPnpm } from './pnpm.ts'
import { checkMissingLevelDb, checkStores } from './stores.ts'
import { checkJest, checkVitest } from './test-runners.ts'
import { checkTypeScript } from './typescript.ts'
import { checkWine } from './wine.ts'
import { checkWorkerd } from './workerd.ts'
import { checkYarn } from './yarn.ts'
import type { Checks } from '../smoke/run-checks.ts'

export const checks: Checks = {
  stores: ['Running on the stores of other projects', checkStores],
  'browser-level': ['Building for browsers, and running in two tabs', checkBrowserLevel],
  'no-leveldb': ['Running without a binary of LevelDB', checkMissingLevelDb],
  vitest: ['Testing with Vitest, jsdom and fake timers', checkVitest],
  'jest-29': ['Testing with Jest 29', (folder) => checkJest(folder, '29.7.0')],
  'jest-30': ['Testing with Jest 30', (folder) => checkJest(folder, '30.5.2')],
  typescript: ['Compiling with old and new TypeScript', checkTypeScript],
  workerd: ['Running in workerd', checkWorkerd],
  next: ['Mounting the log in Next.js', checkMountInNext],
  nuxt: ['Mounting the log in Nuxt', checkMountInNuxt],
  bun: ['Mounting the log in Bun', checkMountInBun],
  'lock-bun': ['Opening a directory twice in Bun', (folder) => checkLock(folder, 'bun')],
  'lock-deno': ['Opening a directory twice in Deno', (folder) => checkLock(folder, 'deno')],
  'npm-10': ['Installing with npm 10', (folder) => checkNpmInstall(folder, '10')],
  'npm-11': ['Installing with npm 11', (folder) => checkNpmInstall(folder, '11')],
  'npm-latest': ['Installing with the newest npm', (folder) => checkNpmInstall(folder, 'latest')],
  'npm-start': ['Starting a fresh clone with the newest npm', checkNpmStart],
  'other-name': ['Installing under another name, and under an alias', checkOtherName],
  pnpm: ['Installing with pnpm 12', checkPnpm],
  yarn: ["Running with Yarn's Plug'n'Play", checkYarn],
  wine: ['Running on Node.js for Windows, under Wine', checkWine],
}
