// The project of a user who has installed the packed package beside one tool.
import { copyFileSync, mkdirSync, readFileSync, readdirSync, rmSync, writeFileSync } from 'node:fs'
import { basename, join } from 'node:path'
import { root } from '../support/run.ts'
import { install, packedIn } from '../smoke/project.ts'

/**
 * Makes a project with the packed package and these packages, and resolves with its path.
 *
 * @param folder the folder of the run
 */
export async function newProject(
  folder: string,
  name: string,
  packages: string[],
  type: 'module' | 'commonjs' = 'module',
) {
  const project = emptyProject(folder, name, type)
  await install(project, [packedIn(folder), ...packages])
  return project
}

/**
 * Makes a project without dependencies, and returns its path. Only the installed tools remain of an earlier run.
 *
 * @param folder the folder of the run
 */
export function emptyProject(folder: string, name: string, type: 'module' | 'commonjs' = 'module') {
  const project = join(folder, name)
  mkdirSync(project, { recursive: true })
  const old = readdirSync(project).map((file) =>
    file === 'node_modules' ? `${file}/goethe` : file,
  )
  for (const file of old) rmSync(join(project, file), { recursive: true, force: true })
  writeFiles(project, { 'package.json': JSON.stringify({ private: true, type }) })
  return project
}

/** @param files their contents by their names */
export function writeFiles(project: string, files: Record<string, string>) {
  for (const [name, content] of Object.entries(files)) writeFileSync(join(project, name), content)
}

/** @param paths files in tests/platforms */
export function copyPrograms(project: string, ...paths: string[]) {
  for (const path of paths) {
    copyFileSync(join(root, 'tests/platforms', path), join(project, basename(path)))
  }
}

/**
 * Returns the first code block of a page that contains a text, so that a check runs what users copy.
 *
 * @param page its path from the root
 */
export function recipe(page: string, text: string) {
  const blocks = readFileSync(join(root, page), 'utf8').matchAll(/^```\w+\n(.*?)^```$/gms)
  const found = [...blocks].map(([, code = '']) => code).find((code) => code.includes(text))
  if (found === undefined) throw new Error(`${page} has no code block with "${text}"`)
  return found
}
