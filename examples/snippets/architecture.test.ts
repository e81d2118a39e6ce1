import { readFileSync, readdirSync } from 'node:fs'
import { expect, test } from 'vitest'

const packages = new URL('../../packages/', import.meta.url)
const page = readFileSync(new URL('../../ARCHITECTURE.md', import.meta.url), 'utf8')
const sources = readdirSync(packages).flatMap((name) => filesIn(new URL(`${name}/src/`, packages)))

test.each(readdirSync(packages))('ARCHITECTURE.md names every folder of %s', (name) => {
  const folders = readdirSync(new URL(`${name}/src`, packages), { withFileTypes: true })
    .filter((entry) => entry.isDirectory())
    .map((entry) => `${entry.name}/\``)
  const section = sectionAbout(name)
  expect(folders.filter((folder) => !section.includes(folder))).toEqual([])
})

test('ARCHITECTURE.md names no file that does not exist', () => {
  const named = [...page.matchAll(/`((?:[a-z]+\/)*[a-z0-9-]+\.ts)`/g)].map(([, path]) => path ?? '')
  expect(named.length).toBeGreaterThan(20)
  const exists = (path: string): boolean => sources.some((source) => source.endsWith(`/${path}`))
  expect(named.filter((path) => !exists(path))).toEqual([])
})

/** The section whose heading ends with the name of a package. */
function sectionAbout(name: string): string {
  return (
    page.split(/^(?=##)/m).find((section) => section.split('\n', 1)[0]?.endsWith(` ${name}`)) ?? ''
  )
}

function filesIn(folder: URL): string[] {
  return readdirSync(folder, { recursive: true }).map(
    (path) => `/${String(path).replaceAll('\\', '/')}`,
  )
}
