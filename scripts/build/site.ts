// Builds the manual as a site. Its tools are outside the workspace, so only this build installs them.
import { join } from 'node:path'
import { root, run } from '../support/run.ts'
import { unlessDone } from '../support/unless-done.ts'
import { serveFolder } from './site-server.ts'

const site = join(root, 'site')
const modules = join(site, 'node_modules')
const vitepress = join(modules, 'vitepress/bin/vitepress.js')

/** Writes the site, tests the ranking of its search, and returns its folder. */
export async function buildSite() {
  const folder = await writeSite()
  await run(process.execPath, ['--test', 'check-search.ts'], { cwd: site })
  return folder
}

/** Writes the site, and returns its folder. A link to a missing page fails the build. */
export async function writeSite() {
  const manifests = ['package.json', 'package-lock.json'].map((name) => join(site, name))
  await unlessDone('install', manifests, [vitepress], join(modules, '.cache'), () =>
    run('npm', ['ci', '--include=dev', '--no-audit', '--no-fund'], { cwd: site }),
  )
  await run(process.execPath, [vitepress, 'build'], { cwd: site })
  return 'site/dist'
}

/** Serves the built site until the user stops it. */
export async function serveSite(port: string) {
  const base = process.env.GOETHE_SITE_BASE ?? '/'
  try {
    await serveFolder(join(site, 'dist'), Number(port), base)
    console.log(`The site is at http://127.0.0.1:${port}${base}`)
  } catch (error) {
    console.error(`${String(error)}\nChoose another port with: npm run docs -- --port NUMBER`)
    process.exitCode = 1
  }
}
