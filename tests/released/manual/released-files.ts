import { execFileSync } from 'node:child_process'
import { existsSync, readFileSync, readdirSync, symlinkSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { lastRelease } from '../../../scripts/programs/released-engine.ts'
import { root } from '../../../scripts/support/run.ts'
import type { Edit } from '../upgrade-steps.js'

/**
 * Writes the manual, the examples and the sources of the last release into a folder. They get the dependencies that are
 * installed now, so `goethe` is today's built package.
 */
export function unpackLastRelease(folder: string): void {
  const paths = ['README.md', 'docs', 'examples', 'bundle', 'packages', 'tsconfig.base.json']
  const input = execFileSync('git', ['archive', lastRelease, ...paths], {
    cwd: root,
    maxBuffer: 2 ** 28,
  })
  execFileSync('tar', ['-x'], { cwd: folder, input })
  const members = ['examples', 'packages'].flatMap((parent) =>
    readdirSync(join(folder, parent)).map((name) => join(parent, name)),
  )
  for (const member of ['', ...members]) {
    const installed = join(root, member, 'node_modules')
    if (existsSync(installed))
      symlinkSync(installed, join(folder, member, 'node_modules'), 'junction')
  }
}

/** Changes the examples in that folder, as a user who follows an upgrade step would. */
export function applyEdits(folder: string, edits: readonly Edit[]): void {
  for (const { file, from, to } of edits) {
    const path = join(folder, 'examples', file)
    const text = readFileSync(path, 'utf8')
    if (!text.includes(from))
      throw new Error(`The last release's ${file} does not contain: ${from}`)
    writeFileSync(path, text.split(from).join(to))
  }
}

/** Returns the paths of the last release's files that match, from the root and with slashes. */
export function releasedPaths(pattern: RegExp): string[] {
  const args = ['ls-tree', '-r', '--name-only', lastRelease]
  return execFileSync('git', args, { cwd: root, encoding: 'utf8' })
    .split('\n')
    .filter((path) => pattern.test(path))
}
