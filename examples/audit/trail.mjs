// These functions record, list, expire, erase and stream the audit trail of a tenant.
import { randomBytes } from 'node:crypto'

/** @typedef {import('goethe/core').BasicLogApi} Log */
/** @typedef {import('goethe/core').LogEvent} LogEvent */

/**
 * @typedef {object} Entry
 * @property {string} action what happened, such as 'invoice.paid'. An erasure keeps it.
 * @property {string} actor the id of the person who did it
 * @property {string} target the id of the thing or the person to which it happened
 * @property {object} [details] they must be about no other person, because an erasure would not find them
 */

/** The type of the event that records an erasure. */
export const erasureType = 'audit.erased'

const dayMs = 86_400_000
/** How long each plan keeps its entries. */
export const keptMs = { free: 30 * dayMs, business: 365 * dayMs }

/** @param {string} tenant */
export function trailOf(tenant) {
  // With a slash, one tenant's prefix could cover the topics of another.
  if (typeof tenant !== 'string' || !/^[\w-]+$/.test(tenant)) {
    throw new TypeError("A tenant's name must consist of letters, digits, _ and -")
  }
  return `${tenant}/audit`
}

/**
 * Returns the event for an entry. Append it to `trailOf(tenant)`, with any options or in a transaction.
 *
 * @param {Entry} entry
 */
export function auditEvent({ action, actor, target, details = {} }) {
  checkTexts({ action, actor, target })
  if (action === erasureType) throw new TypeError(`The action must not be ${erasureType}`)
  return {
    type: action,
    tags: [`actor:${actor}`, `target:${target}`],
    data: { actor, target, details },
    // An erasure removes the salt. Without one, anybody could check guesses of the erased data against its seal.
    metadata: { salt: randomBytes(16).toString('base64url') },
  }
}

/**
 * Returns up to 50 entries, newest first. For the next page, pass the `id` of the last one as `before`.
 *
 * @param {Log} log
 * @param {string} tenant
 * @param {{ action?: string, actor?: string, target?: string, since?: Date, until?: Date, before?: string }} [filter]
 */
export async function readPage(log, tenant, { action, actor, target, since, until, before } = {}) {
  const tags = []
  if (actor !== undefined) tags.push(`actor:${actor}`)
  if (target !== undefined) tags.push(`target:${target}`)
  const match = {
    ...(action !== undefined && { types: [action] }),
    ...(tags.length > 0 && { tags }),
  }
  const from = before === undefined ? 'end' : { before }
  const page = log.read(trailOf(tenant), { match, since, until, from, reverse: true, limit: 50 })
  return (await page.toArray()).map(entryOf)
}

/**
 * Sets the retention of a plan. A shorter plan removes the older entries for good.
 *
 * @param {Log} log
 * @param {string} tenant
 * @param {keyof typeof keptMs} plan
 */
export async function setPlan(log, tenant, plan) {
  if (!Object.hasOwn(keptMs, plan)) throw new TypeError(`There is no plan ${plan}`)
  // The retention must not remove an event before it is sealed.
  await log.setHold(trailOf(tenant), 'sealer', true)
  await log.setRetention(trailOf(tenant), { ageMs: keptMs[plan] })
}

/**
 * Erases the entries by or about a person, and records which they were. If it fails, call it again with the same request.
 *
 * @param {Log} log
 * @param {string} tenant
 * @param {{ person: string, request: string }} erasure `request` is a reference without personal data, because it stays
 */
export async function erase(log, tenant, { person, request }) {
  checkTexts({ person, request })
  const topic = trailOf(tenant)
  const match = [{ tags: [`actor:${person}`] }, { tags: [`target:${person}`] }]
  await log.redact(topic, { match, keepTags: [], reason: request })

  // The list comes after the redaction, so that it has the entries that arrived meanwhile.
  const unrecorded = new Set()
  for await (const event of log.read(topic)) {
    if (event.redacted?.reason === request) unrecorded.add(String(event.id))
    const earlier = erasureIn(event)
    if (earlier?.request === request) for (const id of earlier.ids) unrecorded.delete(id)
  }
  const ids = [...unrecorded]
  while (ids.length > 0) {
    await log.append(topic, { type: erasureType, data: { request, ids: ids.splice(0, 10_000) } })
  }
  await log.waitForErasure()
}

/**
 * Returns what an event says about an erasure, or undefined if it is no valid record of one.
 *
 * @param {LogEvent} event
 * @returns {{ request: string, ids: string[] } | undefined}
 */
export function erasureIn(event) {
  if (event.type !== erasureType) return undefined
  const { request, ids } = Object(event.toObject().data)
  return typeof request === 'string' && Array.isArray(ids) ? { request, ids } : undefined
}

/**
 * Sends the entries to another system, in order and in batches, until the signal fires or `send` fails.
 * The next call repeats the batch that was in flight, so the receiver must skip the ids that it has.
 *
 * @param {Log} log
 * @param {string} tenant
 * @param {{ name: string, send: (entries: ReturnType<typeof entryOf>[]) => Promise<unknown>, signal: AbortSignal }} destination
 */
export async function stream(log, tenant, { name, send, signal }) {
  const cursor = log.cursor(trailOf(tenant), `to-${name}`, { hold: true })
  for await (const batch of cursor.read({ follow: true, signal }).batches()) {
    await send(batch.map(entryOf))
    await cursor.commit(/** @type {LogEvent} */ (batch.at(-1)))
  }
}

/** @param {LogEvent} event */
function entryOf({ id, time, type, redacted, data }) {
  return { id: String(id), time, action: type, erased: redacted !== undefined, data }
}

/** @param {Record<string, unknown>} values */
function checkTexts(values) {
  for (const [name, value] of Object.entries(values)) {
    if (typeof value !== 'string' || value === '') {
      throw new TypeError(`The ${name} must be a string that is not empty`)
    }
  }
}
