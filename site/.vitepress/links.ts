// Adapts the links of the pages, which are written for GitHub, to the site.
import { existsSync, readFileSync } from 'node:fs'
import { posix } from 'node:path'
import type { Token } from 'markdown-it'

const root = new URL('../../', import.meta.url)
const manifest = JSON.parse(readFileSync(new URL('package.json', root), 'utf8'))
const repository: string | undefined = manifest.repository?.url?.replace(/^git\+|\.git$/g, '')

/**
 * Points a link to a folder at its README, and a link to code at the repository. If package.json
 * names no repository, a link to code becomes text, with the path as its tooltip.
 */
export function rewriteLinks({ tokens, env }: { tokens: Token[]; env: { relativePath?: string } }) {
  const inline = tokens.flatMap(({ children }) => children ?? [])
  for (const [index, link] of inline.entries()) {
    const href = link.type === 'link_open' ? link.attrGet('href') : null
    if (href === null || /^(\w+:|#)/.test(href)) continue
    const path = posix.join(posix.dirname(env.relativePath ?? ''), href)
    const target = pageOf(path) ?? (repository && `${repository}/tree/HEAD/${path}`)
    if (target) {
      link.attrSet('href', target)
    } else {
      const end = inline.slice(index).find(({ type }) => type === 'link_close')
      Object.assign(link, { type: 'span_open', tag: 'span', attrs: [['title', path]] })
      Object.assign(end, { type: 'span_close', tag: 'span' })
    }
  }
}

/** Returns the site's page for a path in the repository, or undefined if the path names code. */
function pageOf(path: string): string | undefined {
  if (path.startsWith('README.md')) return path.replace('README.md', '/')
  if (/\.md(#|$)/.test(path)) return `/${path}`
  const readme = posix.join(path, 'README.md')
  return existsSync(new URL(readme, root)) ? pageOf(readme) : undefined
}
