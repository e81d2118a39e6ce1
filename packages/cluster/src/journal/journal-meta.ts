/**
 * The file `meta`: what a member must remember about itself. It is small and always replaced as a
 * whole. It has a CRC-32 in hexadecimal, a space, and JSON.
 */
import { GoetheError } from '@goethe/core'
import { type DurableFacts, noFacts } from '../replica/durable-facts.js'
import type { Disk } from '../disk/disk.js'
import { decodeChecked, encodeChecked, prepareWhole, readWhole } from '../disk/whole-file.js'
import { journalFileNumber } from './earlier-files.js'
import { damagedJournal } from './journal-records.js'

export interface JournalMeta {
  readonly format: 3
  /** A UUID that was created together with the directory. */
  readonly storeId: string
  /** The facts that the replica must not forget. */
  readonly facts: DurableFacts
  /** False if the store has no segments, so that the entries need a database of their own. */
  readonly isInStore: boolean
  /** The head of the journal was durable with this version, so a lower one means that writes are lost. */
  readonly version: number
}

/** The `meta` of a journal that has its entries in files; see `format-1`. */
export interface EarlierMeta extends Pick<JournalMeta, 'storeId' | 'facts'> {
  /** 2 if the store may have segments. */
  readonly format: 1 | 2
  /** The number of the oldest file. Older ones were trimmed. */
  readonly first: number
  /**
   * All bytes before this position are durable, so a mismatch there is damage and not a cut-off write.
   */
  readonly durable: { readonly segment: number; readonly offset: number }
}

export const metaName = 'meta'

/** Throws GOETHE_CORRUPT, or GOETHE_FORMAT for a format that this version does not know. */
function decodeMeta(bytes: Uint8Array): JournalMeta | EarlierMeta {
  const text = decodeChecked(bytes)
  if (text === undefined) {
    throw new GoetheError(
      'GOETHE_CORRUPT',
      "The journal's file `meta` is damaged: its checksum does not match",
    )
  }
  const meta = JSON.parse(text) as JournalMeta | EarlierMeta
  if (![1, 2, 3].includes(meta.format)) {
    throw new GoetheError(
      'GOETHE_FORMAT',
      `The journal's file \`meta\` has format ${meta.format}; this version knows formats 1 to 3. Run the version that wrote it`,
    )
  }
  return meta
}

/** Reads the file. `fresh` has what a new journal, or that of an earlier version, lacks. */
export async function readMeta(
  disk: Disk,
  fresh: Pick<JournalMeta, 'storeId' | 'isInStore'>,
): Promise<{ meta: JournalMeta; earlier?: EarlierMeta | undefined }> {
  const bytes = await readWhole(disk, metaName)
  const found = bytes && decodeMeta(bytes)
  if (found?.format === 3) return { meta: found }
  if (
    found === undefined &&
    (await disk.list()).some((name) => journalFileNumber(name) !== undefined)
  ) {
    throw damagedJournal('its file `meta` is missing')
  }
  const { storeId = fresh.storeId, facts = noFacts } = found ?? {}
  return {
    meta: { format: 3, storeId, facts, isInStore: fresh.isInStore, version: 0 },
    earlier: found,
  }
}

/** Resolves when the new content is durable. */
export async function writeMeta(disk: Disk, meta: JournalMeta | EarlierMeta): Promise<void> {
  const replace = await prepareWhole(disk, metaName, encodeChecked(JSON.stringify(meta)))
  await replace()
}
