import type { MemberView } from '@goethe/cluster'
import { GoetheError } from '@goethe/core'
import { logFormatMax } from '@goethe/core/contract'

/**
 * Returns why the log of a cluster has to keep its format, if it must: while members are upgraded one
 * by one, those of an earlier version could not read the next format.
 */
export function whyKeepFormat(
  members: readonly Pick<MemberView, 'member' | 'suspected' | 'report'>[],
  change: 'attributes' | 'merges',
): GoetheError | undefined {
  const earlier = members
    .filter(({ suspected, report: { logFormat = 1 } }) =>
      // Nobody waits for merges, so they also wait for a member that may come back.
      change === 'merges' ? logFormat < logFormatMax : !suspected && logFormat === 1,
    )
    .map(({ member }) => member)
  if (earlier.length === 0) return undefined
  return new GoetheError(
    'GOETHE_FORMAT',
    `Events with a type, tags or metadata, and cursors over several topics, need a newer version on ` +
      `all members: upgrade ${earlier.join(' and ')} first`,
  )
}
