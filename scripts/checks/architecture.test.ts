import { existsSync, readFileSync, readdirSync } from 'node:fs'
import { expect, test } from 'vitest'

const packages = new URL('../../packages/', import.meta.url)
const page = readFileSync(new URL('../../ARCHITECTURE.md', import.meta.url), 'utf8')
const packageNames = readdirSync(packages).filter((name) => name !== 'README.md')
const sources = packageNames.flatMap((name) => filesIn(new URL(`${name}/src/`, packages)))

test('packages/README.md links to every package', () => {
  const list = readFileSync(new URL('README.md', packages), 'utf8')
  expect(packageNames.filter((name) => !list.includes(`[${name}](${name}/`))).toEqual([])
})

test.each(packageNames)('src/README.md names every folder of %s', (name) => {
  const folders = readdirSync(new URL(`${name}/src`, packages), { withFileTypes: true })
    .filter((entry) => entry.isDirectory())
    .map((entry) => `${entry.name}/\``)
  const section = pageOf(name)
  expect(folders.filter((folder) => !section.includes(folder))).toEqual([])
})

test.each(['contract', 'level'])("core's README has a row for every folder of %s/", (floor) => {
  const folders = readdirSync(new URL(`core/src/${floor}`, packages), { withFileTypes: true })
    .filter((entry) => entry.isDirectory())
    .map((entry) => `| \`${entry.name}/\` |`)
  const table = pageOf('core')
    .split('\n\n')
    .find((text) => text.startsWith(`| \`${floor}/\` |`))
  expect(folders.filter((row) => !table?.includes(row))).toEqual([])
})

test('these pages and ARCHITECTURE.md name no file that does not exist', () => {
  const all = [page, ...packageNames.map(pageOf)].join('\n')
  const named = [...all.matchAll(/`((?:[a-z]+\/)*[a-z0-9-]+\.ts)`/g)].map(([, path]) => path ?? '')
  expect(named.length).toBeGreaterThan(20)
  const exists = (path: string): boolean => sources.some((source) => source.endsWith(`/${path}`))
  expect(named.filter((path) => !exists(path))).toEqual([])
})

function pageOf(name: string): string {
  const path = new URL(`${name}/src/README.md`, packages)
  return existsSync(path) ? readFileSync(path, 'utf8') : ''
}

function filesIn(folder: URL): string[] {
  return readdirSync(folder, { recursive: true }).map(
    (path) => `/${String(path).replaceAll('\\', '/')}`,
  )
}
