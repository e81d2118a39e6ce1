// Checks that the manual is complete in the package `goethe`.
import { readFileSync } from 'node:fs'
import { join, posix } from 'node:path'
import { root } from '../support/run.ts'

/**
 * Throws if a page for users links to a file that is not packed.
 *
 * @param packed the paths of the packed files
 */
export function checkPackedLinks(packed: string[]) {
  const dead = deadLinks(packed)
  if (dead.length > 0) throw new Error(`"files" in package.json lacks files: ${dead.join(', ')}`)
}

/**
 * Returns the links of the README, the changelog and the guides to files and folders that are not packed. The pages
 * for contributors link to sources, which only the repository has.
 *
 * @param packed the paths of the packed files
 */
export function deadLinks(packed: string[]) {
  const pages = packed.filter((path) =>
    /^(README|CHANGELOG|docs\/(?!internals\/).*)\.md$/.test(path),
  )
  return pages.flatMap((page) =>
    [...readFileSync(join(root, page), 'utf8').matchAll(/\]\(([^)#:]+)[)#]/g)]
      .map(([, target = '']) => posix.join(posix.dirname(page), target, '.'))
      .filter((target) => !packed.some((path) => `${path}/`.startsWith(`${target}/`)))
      .map((target) => `${page} links to ${target}`),
  )
}
