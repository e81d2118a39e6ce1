/**
 * The operations of import.sql, import-topics.sql, import-records.sql, verify.sql and time-checks.sql. Each key names a
 * SQL function, with the JSON that it takes and returns. The comment of that function explains the fields.
 */
import type { CursorName, Id, NoRequest, SeekTarget } from './fields.js'
import type { SpanRow } from './reads.js'

export interface TransferOperations extends ImportOperations, VerifyOperations {
  describe_import: { request: NoRequest; answer: { lastId: Id; imported: LastImport | null } }
  events_in_ranges: {
    request: { topics: string; ranges: readonly (readonly SeekTarget[])[]; limit: number }
    answer: EventInRange[]
  }
}

/** The steps that only the owner of an import may take. */
export interface ImportOperations {
  begin_import: {
    request: Owned & { logId: string; lastId: Id; formerOwner?: string | undefined }
    answer: 'changed' | 'erasing' | 'ownChanges' | null
  }
  import_topics: { request: OwnedRows; answer: void }
  check_import: {
    request: Owned & ImportCheck
    answer: { lacking: string[] } | { refused: string; isDeleted: boolean }
  }
  clear_records: { request: Owned; answer: boolean }
  import_removals: { request: Owned & { after: string }; answer: string | null }
  apply_topics: { request: Owned & { after: string }; answer: string | null }
  import_deletions: { request: OwnedRows; answer: void }
  import_redactions: { request: OwnedRows; answer: void }
  import_events: {
    request: Owned & { lastId: Id; topics: Rows; payloads: string }
    answer: { count: number; bytes: number }
  }
  import_records: {
    request: Owned & { producers?: Rows; waiting?: Rows; projections?: Rows; retentions?: Rows }
    answer: void
  }
  import_cursors: { request: OwnedRows; answer: void }
  import_deliveries: { request: OwnedRows & CursorName & { isReplay: boolean }; answer: void }
  end_import: { request: Owned & { lastId: Id; pauseMs: number }; answer: void }
}

export interface VerifyOperations {
  verify_events: { request: VerifyRequest & { bytesMax: number }; answer: VerifiedPage }
  verify_tags: { request: VerifyRequest; answer: VerifiedPage }
  verify_time_entries: { request: VerifyRequest; answer: VerifiedPage }
  verify_time_totals: { request: VerifyRequest; answer: VerifiedPage }
  verify_cursors: { request: VerifyRequest; answer: VerifiedPage }
  verify_topics: { request: VerifyRequest; answer: VerifiedPage }
  verify_producers: { request: VerifyRequest; answer: VerifiedPage }
}

type Rows = readonly unknown[]

interface Owned {
  readonly owner: string
}

interface OwnedRows extends Owned {
  readonly rows: Rows
}

interface LastImport {
  readonly logId: string
  readonly owner: string
  readonly isComplete: boolean
  readonly point: string | null
  readonly throughId: Id
}

export interface ImportCheck {
  readonly lastId: Id
  readonly point: string
  readonly spans: readonly SpanRow[]
  readonly firstSpan: number
  readonly lackingMax: number
}

type EventInRange = [
  range: number,
  id: Id,
  sequence: number,
  topic: string,
  type: string | null,
  tags: string[],
  metadata: string | null,
]

export interface VerifyRequest {
  /** The primary key of the last row that was checked. */
  readonly after?: Rows | undefined
  readonly limit: number
}

export interface VerifiedPage {
  readonly count: number
  readonly after: Rows
  readonly problems: readonly [topic: string | null, key: string, message: string][] | null
}
