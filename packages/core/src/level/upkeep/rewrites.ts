/** What trims, merges and redactions share: they change blocks and commits that are stored. */
import type { StoreOperation } from '../store/store.js'
import { replacing } from '../store/database.js'
import { Serial } from '../../contract/support/serial.js'

/**
 * Lets one step run at a time. Appends change no stored block. So a step can read and plan while they go on, and
 * needs the committer only for its write.
 */
export class Rewrites extends Serial {}

/** Tells a store with segments that the space of the old block is free. */
export function replaceBlock(key: Uint8Array, value: Uint8Array): StoreOperation {
  return { type: 'put', key, value, options: replacing }
}
