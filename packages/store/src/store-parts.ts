import type { BusyLoop } from './system/busy-loop.js'
import type { DerivedIndex } from './event-index/derived-index.js'
import type { UploadBacklog } from './segments/upload-backlog.js'
import type { Level } from './write/level-writer.js'
import type { JournalEntries } from './write/journal-entries.js'
import type { LiveManifest } from './leveldb/live-manifest.js'
import type { OpenTables } from './leveldb/open-tables.js'
import type { ReadGuard } from './leveldb/read-guard.js'
import type { ReplacedTables } from './leveldb/replaced-tables.js'
import type { PinnedDirectory } from './directory/pinned-directory.js'
import type { Pointers } from './format/pointer.js'
import type { Segments } from './segments/segments.js'
import type { SpareDescriptors } from './system/spare-descriptors.js'
import type { SplitKeys } from './write/split-keys.js'
import type { ValueReader } from './segments/value-reader.js'
import type { Watermark } from './segments/watermark.js'
import type { Writer } from './write/writer.js'

/** What an open store consists of. */
export interface StoreParts {
  readonly directory: PinnedDirectory
  readonly level: Level
  readonly tables: OpenTables
  readonly manifest: LiveManifest
  readonly guard: ReadGuard
  readonly replaced: ReplacedTables
  readonly events: DerivedIndex
  readonly segments: Segments
  readonly pointers: Pointers
  readonly values: ValueReader
  readonly journal: JournalEntries
  readonly backlog: UploadBacklog
  readonly watermark: Watermark
  readonly writer: Writer
  readonly spares: SpareDescriptors
  readonly splitKeys: SplitKeys
  readonly loop: BusyLoop
  readonly segmentBytes: number
  readonly reserveBytes: number
  readonly isReadOnly: boolean
}
