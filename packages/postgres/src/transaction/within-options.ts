import { checkOptions } from '@goethe/core/internal/arguments'
import { ArgumentError } from '@goethe/core/internal/basics'

/** The options of `log.within`. */
export interface WithinOptions {
  /**
   * When the events get their ids. With 'atCommit', the COMMIT keeps the log's lock until it is on disk.
   * With 'afterCommit', transactions commit side by side, and live readers, consumers and the SQL views get the events
   * after `receipt()`, or within about 100 ms. Both are durable and atomic, and conditions see the events at once.
   * Default: 'atCommit'.
   */
  visible?: 'atCommit' | 'afterCommit' | undefined
}

export function isVisibleAfterCommit(options: WithinOptions = {}): boolean {
  checkOptions(options, ['visible'])
  const { visible = 'atCommit' }: { visible?: unknown } = options
  if (visible !== 'atCommit' && visible !== 'afterCommit') {
    const given = typeof visible === 'string' ? `'${visible}'` : typeof visible
    throw new ArgumentError(`visible must be 'atCommit' or 'afterCommit', but it is ${given}`)
  }
  return visible === 'afterCommit'
}
