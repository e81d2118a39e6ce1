import { formatOf } from '@goethe/core/internal/format'

/**
 * The replicated features of the previous release, 0.14. Members refuse a peer that lacks one of them, so the log
 * gets these without asking.
 */
export const oldestFormat: number = formatOf([
  'attributes',
  'merges',
  'schedules',
  'recurrences',
  'idempotency',
  'lists',
  'fields',
  'times',
])
