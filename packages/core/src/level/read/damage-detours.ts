/** Lets a query go on where a scan has stopped at damaged events. */
import { type DamagedRange, damagedRangeOf } from '../../contract/errors.js'
import type { BlockRange } from '../../contract/format/block-range.js'
import type { RangeSource } from '../../contract/read/range-source.js'
import type { BlockScan } from './topic-scan.js'

/** Reads one scan up to its first damage, and from there the scan that `open` returns. */
export function withDetour(first: BlockScan, open: (at: DamagedRange) => BlockScan): BlockScan {
  let detour: BlockScan | undefined
  return {
    async next(): Promise<BlockRange[]> {
      if (detour !== undefined) return detour.next()
      try {
        return await first.next()
      } catch (error) {
        const damaged = damagedRangeOf(error)
        if (damaged === undefined) throw error
        await first.close()
        detour = open(damaged)
        return detour.next()
      }
    },
    renew: (renewal) => (detour ?? first).renew(renewal),
    close: () => (detour ?? first).close(),
  }
}

/** Reads forward and past all damaged events. At its end, it rejects with the first damage. */
export function withDamageLast(open: (firstId: bigint) => Promise<RangeSource>): RangeSource {
  let source: RangeSource | undefined
  let firstId = 0n
  let failure: unknown
  let isClosed = false
  return {
    async next(): Promise<BlockRange[] | undefined> {
      for (;;) {
        source ??= await open(firstId)
        if (isClosed) await source.close()
        try {
          const ranges = await source.next()
          if (ranges !== undefined || failure === undefined) return ranges
          break
        } catch (error) {
          const damaged = damagedRangeOf(error)
          if (damaged === undefined || damaged.lastId < firstId) throw error
          failure ??= error
          firstId = damaged.lastId + 1n
          await source.close()
          source = undefined
        }
      }
      throw failure
    },
    async close(): Promise<void> {
      isClosed = true
      await source?.close()
    },
  }
}
