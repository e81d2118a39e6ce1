/** The routines that `Database.ask` and `Database.change` cannot call, because they have a statement of their own. */
import type { LogFeature } from '@goethe/core/internal/format'
import type { Flag, Id } from './fields.js'
import type { SpanRow } from './reads.js'

export interface Statements extends ExportStatements {
  append: {
    request: AppendRequest & { schedules?: Flag }
    answer: { outcomes: readonly unknown[]; isUntidy: boolean; dueInMs: number | null }
  }
}

/** An export calls these in its one transaction. Each answers with rows of text. */
export interface ExportStatements {
  begin_export: { request: { after: Id }; answer: ExportStart }
  open_export: { request: { after: Id; part: ExportedPart }; answer: void }
  fetch_export: { request: { bytesMax: number }; answer: string[] }
}

/** The request of `write`. A transaction of the application stages it too. */
export interface AppendRequest {
  /** Of the type `part`. */
  readonly parts: readonly object[]
  readonly counts: readonly number[]
  readonly aheadMsMax: number
}

export interface ExportStart {
  /** Whether the part 'retentions' may have rows. */
  readonly hasRetentions: boolean
  readonly lastId: Id
  readonly mark: Id
  readonly spans: readonly SpanRow[]
  readonly redaction: string | null
  readonly features: readonly LogFeature[]
}

export type ExportedPart =
  | 'topics'
  | 'redactions'
  | 'deletions'
  | 'events'
  | 'retentions'
  | 'reports'
  | 'cursors'
  | 'producers'
  | 'waiting'
