// Takes the install line and the programs from the README, so that checks run what users copy.
import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { root, run } from '../support/run.ts'

const readme = readFileSync(join(root, 'README.md'), 'utf8')

/** Returns the arguments of npm with which the README installs this clone. */
export function readmeInstall() {
  const [, words] = /npm (install.*) git\+file:/.exec(readme) ?? []
  if (words === undefined) throw new Error('The README has no line that installs from git')
  return [...words.split(' '), `git+${pathToFileURL(root).href}`]
}

/**
 * Runs the programs in the README that import the package, and compares their output with their
 * comments. They infer all their types, so they also run as JavaScript.
 */
export async function runReadme(folder: string) {
  const blocks = [...readme.matchAll(/^```ts\n(.*?)^```$/gms)].map(([, block]) => block ?? '')
  const programs = blocks.filter((block) => block.includes("from 'goethe'"))
  if (programs.length === 0) throw new Error('The README has no program that imports goethe')
  for (const program of programs) {
    writeFileSync(join(folder, 'readme.mjs'), program)
    const printed = await run(process.execPath, ['readme.mjs'], { cwd: folder })
    const announced = [...program.matchAll(/\/\/=> (.*)$/gm)]
      .map(([, line]) => `${line}\n`)
      .join('')
    if (printed !== announced) throw new Error(`The program of the README prints: ${printed}`)
  }
}
