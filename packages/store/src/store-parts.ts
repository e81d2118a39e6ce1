import type { DerivedIndex } from './event-index/derived-index.js'
import type { HeldGroups } from './held-groups.js'
import type { Index } from './index-writer.js'
import type { JournalEntries } from './journal-entries.js'
import type { LiveManifest } from './leveldb/live-manifest.js'
import type { OpenTables } from './leveldb/open-tables.js'
import type { ReadGuard } from './leveldb/read-guard.js'
import type { PinnedDirectory } from './pinned-directory.js'
import type { Pointers } from './pointer.js'
import type { Segments } from './segments.js'
import type { SpareDescriptors } from './spare-descriptors.js'
import type { SplitKeys } from './split-keys.js'
import type { ValueReader } from './value-reader.js'
import type { Watermark } from './watermark.js'
import type { Writer } from './writer.js'

/** What an open store consists of. */
export interface StoreParts {
  readonly directory: PinnedDirectory
  readonly index: Index
  readonly tables: OpenTables
  readonly manifest: LiveManifest
  readonly guard: ReadGuard
  readonly events: DerivedIndex
  readonly segments: Segments
  readonly pointers: Pointers
  readonly values: ValueReader
  readonly journal: JournalEntries
  readonly held: HeldGroups
  readonly watermark: Watermark
  readonly writer: Writer
  readonly spares: SpareDescriptors
  readonly splitKeys: SplitKeys
  readonly segmentBytes: number
  readonly reserveBytes: number
}
