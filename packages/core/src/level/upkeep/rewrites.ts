/** What trims, merges and redactions share: they change blocks and commits that are stored. */
import type { StoreOperation } from '../store/store.js'
import { replacing } from '../store/database.js'
import { Serial } from '../../contract/support/serial.js'

/**
 * Lets one step run at a time. So a step can read and plan while appends go on, which change nothing that
 * is stored, and needs the committer only for its write.
 */
export class Rewrites extends Serial {}

/** Tells a store with segments that the space of the old block is free. */
export function replaceBlock(key: Uint8Array, value: Uint8Array): StoreOperation {
  return { type: 'put', key, value, options: replacing }
}
