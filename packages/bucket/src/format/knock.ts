/**
 * The object `knock`, through which two processes talk. A newcomer, which wants to become the bucket's writer, puts its
 * request there, and the running writer replaces that with its response.
 */
import { isGoetheError } from '@goethe/core'
import type { Bucket } from '../objects/bucket.js'
import { unseal } from './link.js'
import { names } from './names.js'

export interface Knock {
  /** Random. An answer has the id of its request. */
  readonly id?: string | undefined
  /** In a request: the token of the writer that it asks, and that of the newcomer. */
  readonly to?: string
  readonly from?: string
  readonly takeOver?: boolean
  /** The token of the writer that has put the object. Without an answer, it only marks the bucket as its own. */
  readonly writer?: string
  /** How much longer than usual the writer may need for an answer. A request passes it on to other newcomers. */
  readonly patienceMs?: number | undefined
  /** 'leaving' says that the writer ships its last writes, and will then release the bucket. */
  readonly answer?: 'staying' | 'leaving'
}

/** A damaged object counts as one that says nothing, so that the next request or answer replaces it. */
export function decodeKnock(bucket: Bucket, bytes: Buffer | undefined): Knock | undefined {
  try {
    return bytes && unseal<Knock>(bucket, names.knock, bytes).header
  } catch (error) {
    if (isGoetheError(error, 'GOETHE_CORRUPT')) return {}
    throw error
  }
}
