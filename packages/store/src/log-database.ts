import { SegmentLevel, type SegmentLevelOptions } from './segment-level.js'

export interface LogDatabaseOptions extends Pick<
  SegmentLevelOptions,
  'createIfMissing' | 'isLocked' | 'segmentBytes' | 'journalPrefix'
> {
  /** The prefix of the sublevel that has the log. Default: none, for a log at the root. */
  prefix?: string | undefined
}

/** The parts of a log whose large values are written once: events, and the index of their labels. */
const lasting = ['!events!', '!labels!']

/** Creates the database for the log in a directory. */
export function logDatabase(
  directory: string,
  { prefix = '', ...options }: LogDatabaseOptions = {},
): SegmentLevel<Uint8Array, Uint8Array> {
  return new SegmentLevel(directory, {
    ...options,
    keyEncoding: 'view',
    valueEncoding: 'view',
    writtenOnce: lasting.map((part) => `${prefix}${part}`),
  })
}
