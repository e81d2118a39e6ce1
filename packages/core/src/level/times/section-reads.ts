/**
 * Reads and verifies the pages of a section, which is a sorted, immutable part of the index of the events whose times
 * are out of order. Its directory, piece 0, has the first key of each page. A result is undefined if a merge has
 * replaced the section meanwhile.
 */
import { RecordError } from '../../contract/format/record.js'
import { type GoetheError, isGoetheError } from '../../contract/errors.js'
import type { Store } from '../store/store.js'
import { reading } from '../store/stored-entry.js'
import { Directory, Page } from './time-pages.js'
import { type SectionName, pageKey, sectionKey } from './time-records.js'

export async function readDirectory(
  store: Store,
  section: SectionName,
): Promise<Directory | undefined> {
  return (await readPieces(store, section, [0], (value) => new Directory(value)))?.[0]
}

/** The first page has the number 1. */
export function readPages(
  store: Store,
  section: SectionName,
  directory: Directory,
  numbers: readonly number[],
): Promise<Page[] | undefined> {
  return readPieces(store, section, numbers, (value, number) => new Page(value, directory, number))
}

/** Reads a directory or a page without waiting. Undefined if that is not possible, or if it is missing. */
export function readPieceNow<Piece>(
  store: Store,
  section: SectionName,
  number: number,
  decode: (value: Uint8Array) => Piece,
): Piece | undefined {
  const key = pageKey(store.keyspaces.times, section, number)
  const value = store.getNow([key])?.[0]
  return value && readingTimes(store, key, () => decode(value))
}

/** Like `reading`. A replica learns of the damage, so that it can get another copy. */
export function readingTimes<Result>(store: Store, key: Uint8Array, decode: () => Result): Result {
  try {
    return reading('times', key, undefined, decode)
  } catch (error) {
    if (isDamage(error)) store.noteDamage(error)
    throw error
  }
}

export function isDamage(error: unknown): error is GoetheError {
  return isGoetheError(error, 'GOETHE_CORRUPT')
}

async function readPieces<Piece>(
  store: Store,
  section: SectionName,
  numbers: readonly number[],
  decode: (value: Uint8Array, number: number) => Piece,
): Promise<Piece[] | undefined> {
  const { times } = store.keyspaces
  const keys = numbers.map((number) => pageKey(times, section, number))
  const values = await store.getMany(keys)
  if (values.includes(undefined) && !(await store.get(sectionKey(times, section)))) return undefined
  return values.map((value, at) =>
    readingTimes(store, keys[at]!, () => {
      if (value === undefined) throw new RecordError('it is missing')
      return decode(value, numbers[at]!)
    }),
  )
}
