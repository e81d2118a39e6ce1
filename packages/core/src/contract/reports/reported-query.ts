/**
 * A report stores only the beginning of a large query. That part matches some of the projection's events and no
 * others, so the log counts a lag that may be too low, but raises no false alarm.
 */
import { reportedQueryMax, tagsMax } from '../limits.js'
import { bytesOfText, textOfBytes } from '../text/utf8.js'

const [typeEnd, tagEnd, itemEnd] = ['\u0001', '\u0002', '\u0003']

/** `queryOfText` ignores what follows the last item. */
const cutMark = 'cut'

/** Takes the text of a `HashedQuery`, and returns what a report keeps of it. */
export function reportedQuery(text: string): string {
  if (text.length <= reportedQueryMax || isCut(text)) return text
  const end = text.lastIndexOf(itemEnd, reportedQueryMax)
  const kept = end >= 0 ? text.slice(0, end) : cutItem(text.slice(0, text.indexOf(itemEnd)))
  // A slice of a string would keep all of it in memory.
  const bytes = bytesOfText(kept + itemEnd + cutMark)
  return textOfBytes(bytes, 0, bytes.length)
}

export function isCut(text: string): boolean {
  return text.endsWith(cutMark)
}

/** Keeps the first types, and all tags that an event can have. One more still makes the item match nothing. */
function cutItem(item: string): string {
  const types = item.slice(0, item.lastIndexOf(typeEnd, reportedQueryMax) + 1)
  const tags = item.slice(item.lastIndexOf(typeEnd) + 1).split(tagEnd, tagsMax + 2)
  return types + [...tags.slice(0, -1), ''].join(tagEnd)
}
