/**
 * Encodes gossip as JSON, because there is little of it and people may want to read it. An exchange has three messages:
 * a 'digest' with the versions of the member states that one side has, an 'answer' with the other side's newer states
 * and the names of those that it wants, and those 'states'.
 */
import { GoetheError } from '@goethe/core'
import { featuresOf, hasFeature } from '@goethe/core/internal/format'
import type { DigestEntry, GossipBody, GossipMessage } from './gossip-message.js'
import type { MemberReport, MemberState } from './member-state.js'
import { oldestFormat } from './oldest-format.js'

export function encodeGossip(message: GossipMessage): Uint8Array {
  return new TextEncoder().encode(JSON.stringify(message))
}

/** Throws GOETHE_CORRUPT for bytes that are not gossip, and GOETHE_FORMAT if the sender's release is too old. */
export function decodeGossip(bytes: Uint8Array): GossipMessage {
  let value: unknown
  try {
    value = JSON.parse(new TextDecoder().decode(bytes))
  } catch (cause) {
    throw new GoetheError('GOETHE_CORRUPT', 'Gossip must be JSON', { cause })
  }
  const { from, clusterId, body } = fieldsOf(value)
  if (!isText(from) || !isOptionalText(clusterId)) throw malformed('its sender')
  return { from, clusterId, body: bodyOf(fieldsOf(body), from) }
}

function bodyOf(body: Fields, from: string): GossipBody {
  switch (body['type']) {
    case 'digest':
      return { type: 'digest', digest: listOf(body['digest'], digestEntry) }
    case 'answer': {
      const wanted = listOf(body['wanted'], (member) => {
        if (isText(member)) return member
        throw malformed('a wanted member')
      })
      return { type: 'answer', states: statesOf(body['states'], from), wanted }
    }
    case 'states':
      return { type: 'states', states: statesOf(body['states'], from) }
    default:
      throw malformed('its type')
  }
}

function digestEntry(value: unknown): DigestEntry {
  const { member, generation, version } = fieldsOf(value)
  if (!isText(member) || !isCount(generation) || !isCount(version)) throw malformed('a digest')
  return { member, generation, version }
}

/** Leaves out the state of a member that is too old if another one passes it on. */
function statesOf(value: unknown, from: string): MemberState[] {
  return listOf(value, fieldsOf).flatMap((state) => {
    if (!isTooOld(fieldsOf(state['report']))) return memberState(state)
    if (state['member'] !== from) return []
    throw new GoetheError(
      'GOETHE_FORMAT',
      `${from} runs a release before 0.14, which cannot be in one cluster with a release after 0.14: ` +
        'upgrade it to 0.14 first, or stop all members and upgrade them together',
    )
  })
}

/** Whether a member cannot read some feature of release 0.14, whose features `oldestFormat` has. */
function isTooOld({ logFormat = 1 }: Fields): boolean {
  if (!isCount(logFormat)) throw malformed('a report')
  return featuresOf(oldestFormat).some((feature) => !hasFeature(logFormat, feature))
}

function memberState(value: unknown): MemberState {
  const { storeId, incarnation, address, url, report, ...rest } = fieldsOf(value)
  if (!isText(storeId) || !isText(incarnation) || !isText(address) || !isOptionalText(url)) {
    throw malformed('a member')
  }
  const identity = { storeId, incarnation, address, ...(url !== undefined && { url }) }
  return { ...digestEntry(rest), ...identity, report: reportOf(fieldsOf(report)) }
}

function reportOf(report: Fields): MemberReport {
  const { health, reason, notWritable, role, peerAddress, clusterId, hearsLeader } = report
  const { epoch, lastLsn, lastEpoch, commitLsn, load, shortOfRoom, coordinatorSilentMs } = report
  const isWhole =
    ['serving', 'catching-up', 'draining', 'unhealthy'].includes(health as string) &&
    ['leader', 'follower', 'candidate'].includes(role as string) &&
    isOptionalText(reason) &&
    isOptionalText(notWritable) &&
    isOptionalText(shortOfRoom) &&
    isOptionalText(peerAddress) &&
    isOptionalText(clusterId) &&
    [epoch, lastLsn, lastEpoch, commitLsn, report['logFormat'], report['clockMs']].every(isCount) &&
    (coordinatorSilentMs === undefined || isCount(coordinatorSilentMs)) &&
    typeof load === 'number' &&
    (report['shippedLsn'] === undefined || isCount(report['shippedLsn'])) &&
    typeof hearsLeader === 'boolean'
  if (!isWhole) throw malformed('a report')
  return report as unknown as MemberReport
}

type Fields = Readonly<Record<string, unknown>>

function fieldsOf(value: unknown): Fields {
  if (typeof value === 'object' && value !== null && !Array.isArray(value)) return value as Fields
  throw malformed('an object')
}

function listOf<Item>(value: unknown, itemOf: (item: unknown) => Item): Item[] {
  if (Array.isArray(value)) return value.map(itemOf)
  throw malformed('a list')
}

function isText(value: unknown): value is string {
  return typeof value === 'string' && value.length <= textMax
}

/** Maximum length of a text. Names, addresses and sentences are shorter. */
const textMax = 4096

function isOptionalText(value: unknown): value is string | undefined {
  return value === undefined || isText(value)
}

function isCount(value: unknown): value is number {
  return Number.isSafeInteger(value) && (value as number) >= 0
}

function malformed(what: string): GoetheError {
  return new GoetheError('GOETHE_CORRUPT', `Gossip is malformed: ${what} is missing or invalid`)
}
