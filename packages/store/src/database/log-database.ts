import { writtenOncePrefixes } from '@goethe/core/internal/level'
import { SegmentLevel } from './segment-level.js'
import type { SegmentLevelOptions } from './segment-options.js'

export interface LogDatabaseOptions extends Pick<
  SegmentLevelOptions,
  | 'createIfMissing'
  | 'isLocked'
  | 'isReadOnly'
  | 'segmentBytes'
  | 'reserveBytes'
  | 'journalPrefix'
  | 'checkPath'
> {
  /** The prefix of the sublevel that has the log. Default: none, for a log at the root. */
  prefix?: string | undefined
}

/** Creates the database for the log in a directory. */
export function logDatabase(
  directory: string,
  { prefix = '', ...options }: LogDatabaseOptions = {},
): SegmentLevel<Uint8Array, Uint8Array> {
  return new SegmentLevel(directory, {
    ...options,
    keyEncoding: 'view',
    valueEncoding: 'view',
    eventsPrefix: `${prefix}!events!`,
    writtenOnce: writtenOncePrefixes.map((part) => `${prefix}${part}`),
  })
}
