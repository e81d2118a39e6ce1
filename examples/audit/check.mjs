// The auditor's check. It only reads, and needs no secret.
import { digestsOf, firstHead, openSeal, sealsOf } from './seals.mjs'
import { erasureIn, trailOf } from './trail.mjs'

/** @typedef {import('./trail.mjs').Log} Log */
/** @typedef {import('goethe/core').LogEvent} LogEvent */

/**
 * The auditor supplies these values, and must not take them from the log.
 *
 * @typedef {object} Auditor
 * @property {import('node:crypto').KeyObject} publicKey
 * @property {readonly string[]} heads all heads that the auditor has received, and not only the newest
 * @property {Date} keptSince retention may have removed the events before this time
 */

/**
 * Compares a trail with its seals. The trail is intact if `problems` is empty.
 *
 * @param {Log} log
 * @param {string} tenant
 * @param {Auditor} auditor
 */
export async function check(log, tenant, { publicKey, heads, keptSince }) {
  if (heads.length === 0) throw new TypeError('The check needs a head, or an empty log would pass')
  /** @param {import('./seals.mjs').Digests} digests */
  const isExpired = ({ id, timeMs = Number(BigInt(id) / 1_000_000n) }) =>
    timeMs < keptSince.getTime()
  /** @type {string[]} */
  const problems = []
  /** @type {Map<string, string>} the reason of each erased event that no sealed record explains yet */
  const unexplained = new Map()
  /** @type {Map<string, number>} how many events each request has erased */
  const erasures = new Map()
  let [checked, unsealed] = [0, 0]

  // Later seals may have events that the read of the trail does not reach.
  const lastSeal = await log.seek(sealsOf(tenant), 'end')
  // The check names missing events itself, so its reads must go on behind a gap.
  const skipTrimmed = true
  const sealed = sealedEvents(
    log.read(sealsOf(tenant), { to: (lastSeal?.id ?? 0n) + 1n, skipTrimmed }),
  )

  // Both lists ascend by id, so the check walks through them side by side.
  let next = (await sealed.next()).value
  /** @param {bigint} [id] */
  async function skipMissing(id) {
    while (next && (id === undefined || BigInt(next.id) < id)) {
      if (!isExpired(next)) problems.push(`Event ${next.id} was removed`)
      next = (await sealed.next()).value
    }
  }
  for await (const event of log.read(trailOf(tenant), { skipTrimmed })) {
    await skipMissing(event.id)
    if (!next) unsealed++
    else if (next.id !== String(event.id)) problems.push(`Event ${event.id} was inserted`)
    else {
      compare(event, next)
      next = (await sealed.next()).value
    }
  }
  await skipMissing()
  for (const id of unexplained.keys()) problems.push(`Event ${id} was erased without a record`)
  return { problems, checked, unsealed, erasures }

  /**
   * Yields the digests in the seals, up to the first seal that is not valid.
   *
   * @param {AsyncIterable<LogEvent>} seals
   */
  async function* sealedEvents(seals) {
    let previous = firstHead(tenant)
    const missing = new Set(heads.filter((head) => head !== previous))
    for await (const event of seals) {
      const seal = openSeal(tenant, event, publicKey)
      if (seal?.previous !== previous) {
        problems.push(
          `Seal ${event.sequence} ${seal ? 'does not follow the last one' : 'is forged'}`,
        )
        return
      }
      previous = seal.head
      missing.delete(seal.head)
      yield* seal.events
    }
    if (missing.size > 0) problems.push('The history was shortened or rewritten: a head is missing')
  }

  /**
   * @param {LogEvent} event
   * @param {import('./seals.mjs').Digests} expected
   */
  function compare(event, expected) {
    checked++
    const { id, timeMs, kept, content } = digestsOf(event)
    const isMoved = timeMs !== (expected.timeMs ?? timeMs)
    const isIntact = event.redacted ? isEmpty(event) : content === expected.content
    if (kept !== expected.kept || isMoved || !isIntact) problems.push(`Event ${id} was changed`)
    else if (event.redacted) {
      // Retention may already have removed the record of an expired event.
      if (!isExpired(expected)) unexplained.set(id, event.redacted.reason)
    } else {
      const { request = '', ids = [] } = erasureIn(event) ?? {}
      for (const erased of ids) {
        if (unexplained.get(erased) !== request) continue
        unexplained.delete(erased)
        erasures.set(request, (erasures.get(request) ?? 0) + 1)
      }
    }
  }
}

/**
 * A redacted event has no payload. It must not have tags or metadata either.
 *
 * @param {LogEvent} event
 */
function isEmpty({ tags, metadata = {} }) {
  const hasMetadata = Object.keys(metadata).some((name) => name !== 'redacted')
  return tags.length === 0 && !hasMetadata
}
