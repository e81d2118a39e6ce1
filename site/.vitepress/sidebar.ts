// Builds the sidebar from docs/README.md, so that the index is the only list of the pages.
import { readFileSync } from 'node:fs'
import { posix } from 'node:path'
import type { DefaultTheme } from 'vitepress'

const index = readFileSync(new URL('../../docs/README.md', import.meta.url), 'utf8')
const [, ...sections] = index.split(/^## /m)

export const sidebar: DefaultTheme.SidebarItem[] = sections.map((section, position) => ({
  text: section.split('\n', 1)[0],
  collapsed: position > 1,
  items: Array.from(section.matchAll(/^- \[(.+?)\]\((.+?)\)/gm), ([, text, path]) => ({
    text,
    link: posix.join('/docs', path),
  })),
}))
