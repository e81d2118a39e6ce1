/** Notices that the application closes or clears the database of an open log. */
import { GoetheError } from '../../contract/errors.js'
import { bytesOfText } from '../../contract/text/utf8.js'
import { encodingsOf } from './adapted-database.js'
import { type AnyDatabase, type EncodingOptions, rootOf } from './database.js'
import { type Keyspace, compareBytes, keyspaces, within } from './keyspace.js'
import { storeClosedError } from './store-errors.js'

export interface StoreLoss {
  readonly type: 'closed' | 'cleared'
  readonly error: GoetheError
  /** Removes what the log wrote during a `clear` of all its entries. Alone, those would be a damaged log. */
  readonly removeRemains?: (() => Promise<void>) | undefined
}

type ClearOptions = EncodingOptions &
  Partial<Record<'gt' | 'gte' | 'lt' | 'lte', unknown>> & { limit?: number }

/** The members of abstract-level that only this file needs. */
interface Watched {
  on(event: 'closing' | 'clear', listener: (options: ClearOptions) => void): unknown
  off(event: 'closing' | 'clear', listener: (options: ClearOptions) => void): unknown
  keyEncoding(encoding: unknown): { encode(key: unknown): string | Uint8Array }
  clear(options: ClearOptions): Promise<void>
}

/** Returns a function that ends the watch. */
export function watchStore(database: AnyDatabase, onLoss: (loss: StoreLoss) => void): () => void {
  const { root, prefix } = rootOf(database) as { root: AnyDatabase & Watched; prefix: string }
  const removeRemains = async (): Promise<void> => {
    const ranges = Object.values(keyspaces(prefix)).map((one) => one.range())
    const encodings = encodingsOf(root, prefix)
    await Promise.all(ranges.map((range) => root.clear({ ...range, ...encodings })))
  }
  const onClosing = (): void => onLoss({ type: 'closed', error: storeClosedError() })
  const onClear = (options: ClearOptions): void => {
    const covered = Object.values(keyspaces(prefix)).map((one) => covers(root, options, one))
    if (!covered.includes(true)) return
    root.off('clear', onClear)
    const { limit = -1 } = options
    const isWhole = !covered.includes(false) && (limit < 0 || limit === Infinity)
    const error = new GoetheError(
      'GOETHE_CLOSED',
      'The store was cleared while the log was open; close the log, and open it again',
    )
    onLoss({ type: 'cleared', error, removeRemains: isWhole ? removeRemains : undefined })
  }
  // A sublevel clears through its root, but it closes alone.
  const closable = new Set([root, database as AnyDatabase & Watched])
  for (const one of closable) one.on('closing', onClosing)
  root.on('clear', onClear)
  return () => {
    for (const one of closable) one.off('closing', onClosing)
    root.off('clear', onClear)
  }
}

/** True if the range has all keys of the keyspace. A smaller range is damage like any `del`, which `verify` finds. */
function covers(root: Watched, range: ClearOptions, { prefix }: Keyspace): boolean {
  const compare = (bound: unknown, key: Uint8Array): number => {
    if (bound === undefined) return 0
    const encoded = root.keyEncoding(range.keyEncoding).encode(bound)
    return compareBytes(typeof encoded === 'string' ? bytesOfText(encoded) : encoded, key)
  }
  const { gte, lt } = within(prefix)
  return compare(range.gte ?? range.gt, gte) <= 0 && compare(range.lte ?? range.lt, lt) >= 0
}
