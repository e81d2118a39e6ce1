/** Keeps the lines of a JSON document from becoming events because a remark hid its beginning. */
import { InputError } from './input-error.js'
import { opensJsonLines } from './input-format.js'
import type { InputRecord } from './input-record.js'
import { beginsLikeRemark, possibleRemarkOf } from './remarks.js'

/** Stops at JSON over several lines that is in a fence, or that only comments precede. */
export async function* withoutFragments(
  lines: AsyncIterable<InputRecord[]>,
): AsyncGenerator<InputRecord[]> {
  let hasData = false
  /** The sentences that name the open fence, and the first line if only comments have come. */
  let fence: string | undefined
  let comment: string | undefined
  for await (const records of lines) {
    for (const { payload, place } of records) {
      const remark = beginsLikeRemark(payload)
        ? possibleRemarkOf(String(payload.subarray(0, 200)))
        : undefined
      if (remark === 'a Markdown fence') {
        fence = fence === undefined ? `${place} is ${remark} around` : undefined
      } else if (remark === 'a comment') {
        comment ??= `${place} is ${remark} above`
      } else {
        const cause = fence ?? (hasData ? undefined : comment)
        hasData = true
        if (cause === undefined || !opensJsonLines(payload)) continue
        throw new InputError(`${cause} JSON that has several lines`, {
          advice: 'Remove all but the JSON. To store each line as text, pass --format lines',
          removesEarlierLines: true,
        })
      }
    }
    yield records
  }
}
