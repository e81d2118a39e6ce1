/** An older schema would store some events under a wrong time or twice, so the log refuses them, and asks for the upgrade. */
import type { AppendPart } from '@goethe/core/internal/append'
import type { Database } from '../database/database.js'
import { ownTimesVersion } from '../database/versions.js'
import type { CheckedAppend } from './append-check.js'

/** Returns a promise only if the schema may be too old for the append. It rejects with GOETHE_FORMAT if that is so. */
export function checkSchemaFor(
  database: Database,
  { parts }: CheckedAppend,
): Promise<void> | undefined {
  if (database.schemaVersion >= ownTimesVersion) return undefined
  const feature = parts.map(newFeatureOf).find((name) => name !== undefined)
  return feature === undefined ? undefined : database.requireSchema(ownTimesVersion, feature)
}

function newFeatureOf({ keys, times, time = 0n }: AppendPart): string | undefined {
  if (keys !== undefined) return "An event with its own 'key'"
  if (times !== undefined) return 'An append whose events have different times'
  return time < 0n ? 'A time before 1970' : undefined
}
