// The search runs in the browser, on an index that the build writes.
import { readFileSync } from 'node:fs'
import type { DefaultTheme } from 'vitepress'
import { processTerm, tokenize } from './terms.ts'

/** The pages for users. Those for maintainers would crowd them out of the results. */
const searched =
  /^(index|README|docs\/(\d|reference)|(packages\/(cli|client|emmett|extensions|server)|deploy\/.+|examples\/forwarding)\/README)/

/** The words that readers use for the subject of a section, by page and anchor. */
const keywords: Record<string, Record<string, string>> = JSON.parse(
  readFileSync(new URL('keywords.json', import.meta.url), 'utf8'),
)

export const search: DefaultTheme.Config['search'] = {
  provider: 'local',
  options: {
    detailedView: true,
    _render: (text, env, markdown) =>
      searched.test(env.relativePath) ? markdown.render(text, env) : '',
    miniSearch: {
      options: {
        fields: ['title', 'titles', 'keywords', 'text'],
        extractField,
        tokenize,
        processTerm,
      },
      // VitePress sends these functions to the browser as text, so they must use no outer names.
      searchOptions: {
        // Only the last word can be unfinished, and short words are too alike to correct typos.
        prefix: (_term, index, terms) => index === terms.length - 1,
        fuzzy: (term) => (term.length > 5 ? 1 : false),
        weights: { prefix: 0.15, fuzzy: 0.15 },
        boost: { title: 2.5, keywords: 3, text: 2, titles: 1 },
        // Without a minimum score for each match, a long table cannot win by its length alone.
        bm25: { k: 1, b: 0.4, d: 0 },
        // These words are in most questions, and say little about their subject.
        boostTerm: (term) =>
          /^(after|all|consumer|data|event|from|get|goeth|job|log|not|one|topic)$/.test(term)
            ? 0.4
            : 1,
        // Guides rank above the reference.
        boostDocument: (id) => (/\/docs\/\d/.test(id) ? 1.3 : 1),
      },
    },
  },
}

/** Returns a field of a section for the index. Only the build calls this function. */
function extractField(section: Record<string, string>, field: string): string | undefined {
  if (field !== 'keywords') return section[field]
  const [, page, anchor] = /.*\/docs\/(.+)\.html#(.+)/.exec(section.id) ?? []
  return keywords[`${page}.md`]?.[anchor]
}
