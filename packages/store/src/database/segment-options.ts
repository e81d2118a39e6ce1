import { eventKeysPrefix } from '@goethe/core/internal/level'
import { WrittenOnce } from '../format/written-once.js'
import type { StoreSettings } from '../opening/open-store.js'
import { journalPrefix as usualJournalPrefix } from '../write/journal-entries.js'

export interface SegmentLevelOptions {
  keyEncoding?: string | undefined
  valueEncoding?: string | undefined
  createIfMissing?: boolean | undefined
  errorIfExists?: boolean | undefined
  /** Values of this size and larger ones are written only once. Default: 1 KiB. */
  largeBytes?: number | undefined
  /** When a file of large values has this size, the next one begins. Default: 64 MiB. */
  segmentBytes?: number | undefined
  /**
   * Key prefixes of the values that are written once. Only these values go to segments, and a put that
   * overwrites one needs the option `replaces`. By default any large value goes to a segment, and the database
   * looks up each key that is written, to know which space is free.
   */
  writtenOnce?: readonly string[] | undefined
  /**
   * Free disk space that the program needs. When the free space nears this size, the database frees as much as
   * it can. Default: 0.
   */
  reserveBytes?: number | undefined
  /**
   * The database checks this many bytes of LevelDB's tables while it opens, and the rest in the background.
   * Default: 256 MiB.
   */
  checkedTableBytes?: number | undefined
  /** Key prefix of a journal whose entries share their bytes with later values. */
  journalPrefix?: string | undefined
  /** Key prefix of the log's blocks. The database indexes them. Default: those of a log at the root. */
  eventsPrefix?: string | undefined
  /** True for the database of a read-only log. Until its first write, it leaves its event index as it is. */
  isReadOnly?: boolean | undefined
  /** True if the caller has locked the directory, so that the database need not. */
  isLocked?: boolean | undefined
  /** True if the caller copies the store to a bucket, and so moves its upload position. Only `@goethe/bucket` sets this. */
  ownsHold?: boolean | undefined
  /**
   * Throws if the path no longer leads to the directory for which the caller has chosen this database. While it
   * opens, the database calls this before each step that uses the path, and after it has pinned the directory.
   */
  checkPath?: (() => void) | undefined
}

interface SortedOptions {
  readonly settings: Omit<StoreSettings, 'loop' | 'onDamage' | 'onDistrust'>
  readonly locking: Pick<SegmentLevelOptions, 'isLocked' | 'checkPath'>
  /** Those of abstract-level. */
  readonly options: object
}

/** @internal */
export function withDefaults({
  largeBytes = 1024,
  segmentBytes = 64 * 1024 * 1024,
  writtenOnce,
  journalPrefix = usualJournalPrefix,
  eventsPrefix = eventKeysPrefix,
  reserveBytes = 0,
  checkedTableBytes = 256 * 1024 * 1024,
  isReadOnly = false,
  isLocked = false,
  ownsHold = false,
  checkPath,
  ...options
}: SegmentLevelOptions): SortedOptions {
  const settings = {
    largeBytes,
    segmentBytes,
    writtenOnce: new WrittenOnce(writtenOnce),
    journalPrefix,
    eventsPrefix,
    reserveBytes,
    checkedTableBytes,
    isReadOnly,
    ownsHold,
  }
  return { settings, locking: { isLocked, checkPath }, options }
}
