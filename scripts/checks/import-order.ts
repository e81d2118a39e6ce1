// Finds circles of imports between the files, the folders and the packages. The linter knows only files,
// and misses those that end with .tsx.
import { readFileSync, readdirSync } from 'node:fs'
import { join, posix } from 'node:path'
import ts from 'typescript'
import { root } from '../support/run.ts'

/** Paths of two files below `packages`, with slashes. */
export type Import = [from: string, to: string]

/** Returns the imports between the sources of all packages, including those of types. */
export function sourceImports(): Import[] {
  const packages = join(root, 'packages')
  const names = readdirSync(packages).filter((name) => name !== 'README.md')
  const folders = names.flatMap((name) =>
    readdirSync(join(packages, name))
      .filter((folder) => folder === 'src' || folder === 'page')
      .map((folder) => `${name}/${folder}`),
  )
  const files = folders.flatMap((folder) =>
    readdirSync(join(packages, folder), { recursive: true, encoding: 'utf8' })
      .filter((path) => /(?<!\.test)\.tsx?$/.test(path))
      .map((path) => `${folder}/${path.replaceAll('\\', '/')}`),
  )
  return files.flatMap((file) => {
    const { importedFiles } = ts.preProcessFile(readFileSync(join(packages, file), 'utf8'))
    return importedFiles.flatMap(({ fileName }) => {
      const target = fileName.startsWith('.')
        ? posix.join(posix.dirname(file), fileName).replace(/\.js$/, '')
        : /^@goethe\/(.+)/.exec(fileName)?.[1]
      return target === undefined ? [] : [[file.replace(/\.tsx?$/, ''), target] as Import]
    })
  })
}

/**
 * Returns the circles, each as the imports that form it. A folder counts as one part among the files and
 * folders beside it, so a circle may also lead through such a file.
 */
export function circlesOf(imports: Import[]): string[][] {
  /** One import for each pair of parts. */
  const parts = new Map<string, Map<string, string>>()
  for (const [from, to] of imports) {
    const [importer, imported] = [from.split('/'), to.split('/')]
    const depth = importer.findIndex((name, index) => name !== imported[index]) + 1
    if (depth === 0 || depth > imported.length) continue
    const part = partOf(importer, depth)
    const targets = parts.get(part) ?? new Map()
    parts.set(part, targets.set(partOf(imported, depth), `${from} imports ${to}`))
  }
  const circles: string[][] = []
  const visited = new Set<string>()
  const visit = (part: string, path: { part: string; by: string }[]): void => {
    const start = path.findIndex((step) => step.part === part)
    if (start !== -1) circles.push(path.slice(start).map(({ by }) => by))
    if (visited.has(part)) return
    visited.add(part)
    for (const [next, by] of parts.get(part) ?? []) visit(next, [...path, { part, by }])
  }
  for (const part of parts.keys()) visit(part, [])
  return circles
}

/** A folder ends with a slash, because a file beside it may have the same name. */
function partOf(names: string[], depth: number) {
  return names.slice(0, depth).join('/') + (depth === 1 || depth < names.length ? '/' : '')
}
