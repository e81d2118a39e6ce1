/** Spans of the history, as `describe_span` in history.sql returns them and as an import stores them. */
import type { Span } from '@goethe/core/internal/format'
import type { SpanRow } from '../operations/reads.js'

export function spanOfRow({ afterId, firstId, loss, ...rest }: SpanRow): Span {
  return {
    afterId: BigInt(afterId),
    firstId: BigInt(firstId),
    loss: loss && { fromId: BigInt(loss.fromId), hash: loss.hash },
    ...rest,
  }
}

export function rowOfSpan({ afterId, firstId, loss, ...rest }: Span): SpanRow {
  return {
    afterId: String(afterId),
    firstId: String(firstId),
    loss: loss && { fromId: String(loss.fromId), hash: loss.hash },
    ...rest,
  }
}
