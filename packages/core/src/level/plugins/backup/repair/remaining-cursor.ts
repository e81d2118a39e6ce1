/**
 * Reads a cursor from the damaged store during a repair. A cursor has one entry, and if its lists are long, also
 * *deltas*: further entries with the changes to those lists.
 */
import { decodeCursor } from '../../../../contract/format/cursor-entry.js'
import type { CursorRecord } from '../../../../contract/format/cursor-record.js'
import { noWorkAhead } from '../../../../contract/format/work-ahead.js'
import { loadCursor } from '../../../store/cursor-entries.js'
import type { Rebuild } from './rebuild.js'
import { type Remnant, decodeRemnant } from './remains.js'

export interface RemainingCursor {
  readonly record: CursorRecord
  /** If its deltas are lost, the record has only the position and the settings. */
  readonly deltas: 'none' | 'intact' | 'lost'
}

/** Resolves with undefined if the cursor's own entry is lost. */
export async function remainingCursor(
  { remains, keyspaces }: Rebuild,
  remnant: Remnant,
): Promise<RemainingCursor | undefined> {
  const { topic } = keyspaces.cursors.names(remnant.key)
  const head = await decodeRemnant(remnant, (bytes) => decodeCursor(topic, bytes))
  if (head?.deltas === undefined) return head && { record: head, deltas: 'none' }
  const get = async (key: Uint8Array): Promise<Uint8Array | undefined> =>
    (await remains.get(key)).read()
  const reads = { keyspaces, get, getMany: (keys: Uint8Array[]) => Promise.all(keys.map(get)) }
  const whole = await loadCursor(reads, remnant.key, (await remnant.read())!)
  if (whole !== undefined && !(whole instanceof Error))
    return { record: whole.record, deltas: 'intact' }
  const ahead = head.ahead && noWorkAhead
  return { record: { ...head, ahead, replays: undefined, deltas: undefined }, deltas: 'lost' }
}
