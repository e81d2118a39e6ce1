import type { TrailEvent } from './trail'

/** A store with an audit trail. Where a log gets several calls at once, a table gets one transaction. */
export interface TrailStore {
  append(events: readonly TrailEvent[]): Promise<unknown>
  /** Gives each topic a cursor that holds its events, and has finished all of them. */
  addCursors(): Promise<unknown>
  /** Removes the content of a person's events, also from the files. */
  erase(person: string): Promise<unknown>
  /** Removes all but the newest events of each topic. */
  retain(count: number): Promise<unknown>
  trim(topics: readonly string[], beforeMs: number): Promise<unknown>
  delete(topics: readonly string[]): Promise<unknown>
  /** Waits until the deleted topics have left the files. */
  finishErasure(): Promise<unknown>
  /** Reads the oldest events of all topics. */
  firstPage(limit: number): Promise<unknown>
  /** Reads all events, and resolves with the numbers of the trail's events that have their content. */
  kept(): Promise<number[]>
  close(): Promise<unknown>
}
