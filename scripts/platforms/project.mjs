// The project of a user who has installed the packed package beside one tool.
import { copyFileSync, mkdirSync, readFileSync, readdirSync, rmSync, writeFileSync } from 'node:fs'
import { basename, join } from 'node:path'
import { root } from '../support/run.mjs'
import { install, packedIn } from '../smoke/project.mjs'

/**
 * Makes a project with the packed package and these packages, and resolves with its path.
 *
 * @param {string} folder the folder of the run
 * @param {string} name
 * @param {string[]} packages
 * @param {'module' | 'commonjs'} [type]
 */
export async function newProject(folder, name, packages, type = 'module') {
  const project = emptyProject(folder, name, type)
  await install(project, [packedIn(folder), ...packages])
  return project
}

/**
 * Makes a project without dependencies, and returns its path. Only the installed tools remain of an earlier run.
 *
 * @param {string} folder the folder of the run
 * @param {string} name
 * @param {'module' | 'commonjs'} [type]
 */
export function emptyProject(folder, name, type = 'module') {
  const project = join(folder, name)
  mkdirSync(project, { recursive: true })
  const old = readdirSync(project).map((file) =>
    file === 'node_modules' ? `${file}/goethe` : file,
  )
  for (const file of old) rmSync(join(project, file), { recursive: true, force: true })
  writeFiles(project, { 'package.json': JSON.stringify({ private: true, type }) })
  return project
}

/**
 * @param {string} project
 * @param {Record<string, string>} files their contents by their names
 */
export function writeFiles(project, files) {
  for (const [name, content] of Object.entries(files)) writeFileSync(join(project, name), content)
}

/**
 * @param {string} project
 * @param {string[]} paths files in tests/platforms
 */
export function copyPrograms(project, ...paths) {
  for (const path of paths) {
    copyFileSync(join(root, 'tests/platforms', path), join(project, basename(path)))
  }
}

/**
 * Returns the first code block of a page that contains a text, so that a check runs what users copy.
 *
 * @param {string} page its path from the root
 * @param {string} text
 */
export function recipe(page, text) {
  const blocks = readFileSync(join(root, page), 'utf8').matchAll(/^```\w+\n(.*?)^```$/gms)
  const found = [...blocks].map(([, code = '']) => code).find((code) => code.includes(text))
  if (found === undefined) throw new Error(`${page} has no code block with "${text}"`)
  return found
}
