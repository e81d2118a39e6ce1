import type { AbortSignalLike } from './abort-signal.js'
import type { EventQuery, TimeInput } from './read-api.js'
import type { GoetheError } from '../errors.js'

export interface VerifyOptions {
  /** Stops the operation with GOETHE_ABORTED. */
  signal?: AbortSignalLike | undefined
}

export type VerifyStep =
  | {
      type: 'progress'
      phase: 'events' | 'commits' | 'index' | 'cursors' | 'records'
      /** Entries checked so far, in all phases. */
      checked: number
    }
  | {
      type: 'problem'
      /** The part of the store that contains the wrong entry. */
      keyspace:
        | 'events'
        | 'commits'
        | 'index'
        | 'cursors'
        | 'topics'
        | 'producers'
        | 'times'
        | 'labels'
        | 'meta'
      topic: string | undefined
      /** The entry's key in hexadecimal. */
      key: string
      /** Only for damage in a file of the store. `keyspace` is then 'meta', and `key` is empty. */
      file?: string
      /** What is wrong, as a sentence. */
      message: string
    }

export interface RedactOptions {
  /**
   * The events to redact, by types and tags. For one topic, you may leave it out if you pass `since` or `until`. The log refuses each of these
   * three options, and the `types` or `tags` of an item, if it is present but undefined.
   */
  match?: EventQuery
  /** Redacts only events whose `time` is at or after this one. It takes no id. Default: no bound. */
  since?: Exclude<TimeInput, bigint>
  /** Redacts only events whose `time` is before this one. It takes no id. Default: no bound. */
  until?: Exclude<TimeInput, bigint>
  /** The reason, which readers of the events see: at most 1,000 characters. */
  reason: string
  /**
   * Names of the tags to keep: 'course' keeps 'course' and 'course:1'. Queries and conditions on other
   * tags no longer find the events. Without this option, the log refuses to remove tags that `match` does not name.
   */
  keepTags?: readonly string[] | undefined
  /** Only counts the events. Default: false. */
  dryRun?: boolean | undefined
  /** Receives the warnings about this redaction, also in a dry run. Default: prints them with `console.warn`. */
  onWarning?: ((message: string) => void) | undefined
}

export interface ErasureOptions {
  /** Ends the wait with GOETHE_ABORTED; the erasure continues. */
  signal?: AbortSignalLike | undefined
}

export interface RedactResult {
  /** Number of redacted events, with their dead letters and the removed scheduled events. */
  count: number
}

/**
 * Receives the bytes of an export: a web WritableStream, which is closed at the end and aborted after a failure,
 * or a function that resolves when it can accept more.
 */
export type ByteSink = { getWriter(): ByteSinkWriter } | ((chunk: Uint8Array) => unknown)

export interface ByteSinkWriter {
  write(chunk: Uint8Array): Promise<unknown>
  close(): Promise<unknown>
  abort(reason?: unknown): Promise<unknown>
}

export interface TransferProgress {
  events: number
  /** Payload bytes. */
  bytes: number
  /** The id of the last event transferred so far. */
  lastId: bigint
}

export interface ExportOptions {
  /**
   * Omits the events up to this id, for an incremental backup. The export still has all topics, consumers and
   * producers. Default: everything.
   */
  after?: bigint | undefined
  /**
   * The `point` of the previous export, instead of `after`. The export then rejects with GOETHE_DIVERGED if the
   * log's history lacks that point, because it was restored, repaired or copied. Default: none.
   */
  since?: string | undefined
  /**
   * Called with a GOETHE_CORRUPT for each damaged part, which the export then skips. The export has a
   * placeholder for each damaged event. Default: the export rejects with the first such error.
   */
  onDamage?: ((error: GoetheError) => void) | undefined
  /** Called after each commit. Default: none. */
  onProgress?: ((progress: TransferProgress) => void) | undefined
  /** Stops the operation with GOETHE_ABORTED. */
  signal?: AbortSignalLike | undefined
}

export interface ImportOptions {
  /** Called after each commit. Default: none. */
  onProgress?: ((progress: TransferProgress) => void) | undefined
  /** Stops the operation with GOETHE_ABORTED. */
  signal?: AbortSignalLike | undefined
}

export interface TransferResult extends TransferProgress {
  /** The id of the exported log. */
  logId: string
  /**
   * The point in the log's history at which the export was made. Missing if an earlier version of Goethe wrote
   * or served the export.
   */
  point?: string
  /**
   * After an import: up to 1,000 topics in which this log lacks events that the exported log has. It has trimmed
   * or deleted them, or has only placeholders for them. Missing if there is no such topic.
   */
  lackingTopics?: string[]
}
