// The manual as a site. The pages stay where they are, so they still work on GitHub and in the package.
import { fileURLToPath } from 'node:url'
import { slug } from 'github-slugger'
import type { Token } from 'markdown-it'
import { defineConfig } from 'vitepress'
import { rewriteLinks } from './links.ts'
import { search } from './search.ts'
import { sidebar } from './sidebar.ts'

const vue = fileURLToPath(new URL('../node_modules/vue', import.meta.url))

export default defineConfig({
  title: 'Goethe',
  description: 'An append-only event log for TypeScript',
  base: process.env.GOETHE_SITE_BASE ?? '/',
  srcDir: '..',
  srcExclude: ['reference/**', 'coverage/**'],
  outDir: 'dist',
  cacheDir: 'node_modules/.cache',
  rewrites: { 'README.md': 'index.md' },
  // An empty icon keeps browsers from asking for /favicon.ico.
  head: [['link', { rel: 'icon', href: 'data:,' }]],
  metaChunk: true,
  markdown: {
    // These options give the pages the anchors and the syntax that they have on GitHub.
    anchor: { slugify: slug },
    attrs: { disable: true },
    // An address in the text is an example, such as http://localhost:1338, and not a link.
    linkify: false,
    config(markdown) {
      markdown.core.ruler.push('links', rewriteLinks)
      markdown.core.ruler.push('code', normalizeCodeBlocks)
    },
  },
  themeConfig: {
    nav: [
      { text: 'Manual', link: '/docs/README' },
      { text: 'FAQ', link: '/docs/1-start/faq' },
      { text: 'API', link: '/docs/reference/log-api' },
    ],
    sidebar,
    outline: [2, 3],
    search,
  },
  vite: {
    // The pages are outside this folder, so they cannot find its packages by themselves.
    resolve: {
      alias: [
        { find: /^vue$/, replacement: `${vue}/dist/vue.runtime.esm-bundler.js` },
        { find: 'vue/server-renderer', replacement: `${vue}/server-renderer/index.mjs` },
      ],
    },
    // The search index is one large chunk, which loads only when somebody searches.
    build: { chunkSizeWarningLimit: 2000 },
  },
})

/** Shows indented blocks, and languages without a highlighter, as plain text in the usual frame. */
function normalizeCodeBlocks({ tokens }: { tokens: Token[] }) {
  for (const token of tokens) {
    if (token.type === 'code_block') token.type = 'fence'
    if (/^(bytes|promql)\b/.test(token.info)) token.info = 'text'
    if (token.info === 'cjs') token.info = 'js'
  }
}
