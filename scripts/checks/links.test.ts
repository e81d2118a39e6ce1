import { existsSync, readFileSync, readdirSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { describe, expect, test } from 'vitest'
import { filesIn } from '../support/unless-done.ts'

const root = fileURLToPath(new URL('../../', import.meta.url))
const skipped = new Set(['node_modules', 'dist', '.git'])

describe.each(pagesIn(''))('the links in %s', (page) => {
  const links = linksIn(page)

  test('lead to files that exist', () => {
    expect(links.filter(({ file }) => !existsSync(join(root, file)))).toEqual([])
  })

  test('name headings that exist', () => {
    const toHeadings = links.filter(({ file, anchor }) => anchor && file.endsWith('.md'))
    const dead = toHeadings.filter(({ file, anchor }) => !anchorsIn(file).includes(anchor))
    expect(dead).toEqual([])
  })
})

test("the keywords of the site's search name headings that exist", () => {
  const text = readFileSync(join(root, 'site/.vitepress/keywords.json'), 'utf8')
  for (const [page, sections] of Object.entries(JSON.parse(text) as Record<string, object>)) {
    const anchors = anchorsIn(join('docs', page))
    const dead = Object.keys(sections).filter((anchor) => !anchors.includes(anchor))
    expect({ page, dead }).toEqual({ page, dead: [] })
  }
})

test('the guides that comments name with @see exist, and have those headings', () => {
  const guides = ['bundle', 'packages']
    .flatMap((folder) => filesIn(join(root, folder)))
    .filter((path) => path.endsWith('.ts'))
    .flatMap((path) => readFileSync(path, 'utf8').match(/(?<=@see `goethe\/)[^`]+/g) ?? [])
  const dead = guides.filter((guide) => {
    const [file = '', anchor] = guide.split('#')
    return (
      !existsSync(join(root, file)) || (anchor !== undefined && !anchorsIn(file).includes(anchor))
    )
  })
  expect(guides).not.toEqual([])
  expect(dead).toEqual([])
})

interface Link {
  /** The path from the root of the repository. */
  readonly file: string
  readonly anchor: string
}

function linksIn(page: string): Link[] {
  const text = readFileSync(join(root, page), 'utf8')
  return [...text.matchAll(/\]\(([^)#:]*)(?:#([^)]*))?\)/g)].map(([, target, anchor = '']) => ({
    file: target ? join(dirname(page), target) : page,
    anchor,
  }))
}

/** The anchors that GitHub gives to the headings of a page. */
function anchorsIn(page: string): string[] {
  const text = readFileSync(join(root, page), 'utf8').replace(/^```.*?^```/gms, '')
  return [...text.matchAll(/^#+ (.*)$/gm)].map(([, heading = '']) =>
    heading
      .toLowerCase()
      .replace(/[^\p{L}\p{N} _-]/gu, '')
      .replaceAll(' ', '-'),
  )
}

function pagesIn(folder: string): string[] {
  return readdirSync(join(root, folder), { withFileTypes: true }).flatMap((entry) => {
    const path = join(folder, entry.name)
    if (entry.isDirectory()) return skipped.has(entry.name) ? [] : pagesIn(path)
    return entry.name.endsWith('.md') ? [path] : []
  })
}
