/** What a program that copies the entries of a log at the root of a store must know about them. */
import { featureFacts, featuresOf } from '../../contract/format/features.js'
import { RecordReader, RecordWriter } from '../../contract/format/record.js'
import { pendingErasureEntry } from './erasure-records.js'
import { keyspaces } from './keyspace.js'
import type { StoreEntry } from './store-scan.js'

/** Reads the value of the meta entry `log`. */
export function logIdOfEntry(value: Uint8Array): string {
  return new RecordReader(value).text()
}

/** Returns the value of the meta entry `format` without the features that belong to one directory. */
export function replicatedFormatEntry(value: Uint8Array): Uint8Array {
  const format = new RecordReader(value).number()
  const local = featuresOf(format).filter((feature) => !featureFacts[feature].isReplicated)
  const bits = local.reduce((sum, feature) => sum + featureFacts[feature].bit, 0)
  return new RecordWriter().number(format - bits).seal()
}

/** Returns the entry that makes the log erase all old bytes in its files. */
export function pendingErasureOfAll(): StoreEntry {
  const [key] = pendingErasureEntry({ keyspaces: keyspaces('') }, 0n, [])
  return [key, new Uint8Array(0)]
}
