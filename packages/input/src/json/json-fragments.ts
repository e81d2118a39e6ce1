/** Keeps the lines of a JSON document from becoming events because a comment or a Markdown fence hid its beginning. */
import { InputError } from '../input-error.js'
import { linesAdvice } from '../input-format.js'
import { missingBracketsOf, opensJsonLines } from './recognized-text.js'
import type { InputRecord } from '../records/input-record.js'
import { beginsLikeRemark, possibleRemarkOf } from '../lines/remarks.js'

/** Stops at JSON over several lines that only comments precede, and at an open bracket from a fence on. */
export async function* withoutFragments(
  lines: AsyncIterable<InputRecord[]>,
): AsyncGenerator<InputRecord[]> {
  let hasData = false
  /** The places of the first fence and the first comment. */
  let fence: string | undefined
  let comment: string | undefined
  for await (const records of lines) {
    for (const { payload, place } of records) {
      const remark = beginsLikeRemark(payload) ? possibleRemarkOf(String(payload)) : undefined
      if (remark === 'a Markdown fence') fence ??= place
      if (remark === 'a comment') comment ??= place
      if (fence !== undefined && missingBracketsOf(String(payload)) !== '') {
        refuse(
          `${fence} is a Markdown fence, probably around JSON that has several lines. ${place} leaves a bracket open`,
        )
      }
      if (remark !== undefined || hasData) continue
      hasData = true
      if (comment !== undefined && opensJsonLines(payload)) {
        refuse(`${comment} is a comment above JSON that has several lines`)
      }
    }
    yield records
  }
}

function refuse(message: string): never {
  throw new InputError(message, {
    advice: `Remove all but the JSON, or leave out lines with --comment PREFIX. ${linesAdvice}`,
    removesEarlierLines: true,
  })
}
