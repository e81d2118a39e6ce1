// Builds the recipe for browser-level with Vite and esbuild, and runs both pages in Chromium.
import { installDebian } from '../programs/install-debian.ts'
import { run } from '../support/run.ts'
import { copyPrograms, newProject, recipe, writeFiles } from './project.ts'

const chromium = '/usr/bin/chromium'
const bundlers = ['vite@8.4.6', 'esbuild@0.28.2']

export async function checkBrowserLevel(folder: string) {
  await installDebian(['chromium'])
  const packages = ['browser-level@3.0.0', 'events@3.3.0', 'playwright-core@1.66.1', ...bundlers]
  const cwd = await newProject(folder, 'browser-level', packages)
  const page = '<!doctype html><script type="module" src="/main.js"></script>'
  copyPrograms(cwd, 'tabs.mjs')
  writeFiles(cwd, {
    'index.html': page,
    'main.js': recipe('docs/3-connect/stores.md', 'BrowserLevel'),
  })
  await run('npx', ['vite', 'build'], { cwd })
  await run('npx', ['esbuild', 'main.js', '--bundle', '--outdir=out'], { cwd })
  writeFiles(cwd, { 'out/index.html': page })
  for (const built of ['dist', 'out'])
    await run(process.execPath, ['tabs.mjs', built, chromium], { cwd })
  return bundlers.join(', ')
}
