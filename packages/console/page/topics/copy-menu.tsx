import type { JSX } from 'preact'
import { CopyButton } from '../parts/copy-button.js'
import { Menu } from '../parts/menu.js'
import { token } from '../server/token.js'
import { curlCommand, goetheCommand, isCommandTopic, typeScriptCode } from './commands.js'
import type { EventRead, LimitedRead } from './event-filter.js'
import { type Page, pageSize } from './event-pages.js'
import { logOptions } from './log-options.js'
import { readsOf } from './page-reads.js'

interface CopyMenuProps {
  readonly read: EventRead | undefined
  readonly page: Page | undefined
}

/** Offers the rows of the page as commands and as code. */
export function CopyMenu({ read, page }: CopyMenuProps): JSX.Element {
  const hasToken = token.use() !== undefined
  const origin = new URL('.', document.baseURI).href.replace(/\/$/, '')
  const reads = read && page ? copiedReads(read, page) : []
  const copy = (label: string, textOf: (read: LimitedRead) => string): JSX.Element => (
    <CopyButton label={label} text={reads.map(textOf).join('\n')} />
  )
  return (
    <Menu title="Copy as">
      {reads.length > 0 && (
        <div>
          {copy('curl', (one) => curlCommand(one, origin, hasToken))}
          {reads.every(isCommandTopic) && copy('goethe', (one) => goetheCommand(one, logOptions()))}
          {copy('TypeScript', typeScriptCode)}
        </div>
      )}
    </Menu>
  )
}

/** A filter without events is still worth copying. */
function copiedReads(read: EventRead, { found, above, below }: Page): LimitedRead[] {
  const reads = readsOf(read, found)
  return reads.length > 0 || (above ?? below) ? reads : [{ ...read, limit: pageSize }]
}
