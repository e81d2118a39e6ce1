// Runs the tour on Node.js for Windows, under Wine.
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { fetchNode } from '../programs/fetch-node.ts'
import { installDebian } from '../programs/install-debian.ts'
import { Skip, run } from '../support/run.ts'
import { newProject } from './project.ts'
import { copyTour, summaryOf } from './tour.ts'

export async function checkWine(folder: string) {
  await installDebian(['wine', 'wine64'])
  const major = Number(/\d+/.exec(await run('wine', ['--version'])))
  // Under Wine 8 of Debian 12, Node.js crashes as it starts.
  if (major < 10) throw new Skip(`needs Wine 10, as in Debian 13, and this is Wine ${major}`)
  const node = await fetchNode('win-x64')
  // Both native packages come with their binaries for Windows.
  const project = await newProject(folder, 'wine', [])
  copyTour(project)
  const env = {
    ...process.env,
    LANG: 'C.UTF-8',
    WINEPREFIX: join(folder, `wine-${major}`),
    WINEDEBUG: '-all',
    // Otherwise Wine offers to download .NET and a browser engine.
    WINEDLLOVERRIDES: 'mscoree=;mshtml=',
  }
  const options = { cwd: project, env }
  try {
    await wine(['winecfg', '-v', 'win10'], options)
    return `Wine ${major}, ${summaryOf(await wine([node, 'tour.mjs'], options))}`
  } finally {
    // This ends the processes of this prefix only. It fails if none is left.
    await run('wineserver', ['--kill'], options).catch(() => undefined)
  }
}

/** Resolves with the output of a program. Under Wine, Node.js can write to a file, but not to a pipe of Linux. */
async function wine(words: string[], options: { cwd: string; env: NodeJS.ProcessEnv }) {
  const output = () => readFileSync(join(options.cwd, 'output.txt'), 'utf8')
  await run('sh', ['-c', 'wine "$@" > output.txt 2>&1', 'sh', ...words], options).catch((cause) => {
    throw new Error(`wine ${words.join(' ')} has failed\n${output()}`, { cause })
  })
  return output()
}
