/** Recognizes the keys of a log for other packages. Each key is a text with a character for each byte. */
import { isPackEntry } from './pack-entries.js'
import { waitingPrefixes } from './waiting-entries.js'

const metaPrefix = '!meta!'

export const logIdKey = '!meta!log'
export const formatKey = '!meta!format'
export const eventKeysPrefix = '!events!'

/** The keys of commits sort before those of blocks. */
export const commitKeysPrefix = '!commits!'

/** Each key of `isPackKey` begins with one of these. */
export const packPrefixes: readonly string[] = ['!meta!pack', '!meta!repack']

/** Entries that a log has, behind the prefix of its sublevel. */
const logKeyPattern = /^((?:![#-~]+!)*?)!(?:meta!(?:format|log)|commits!.{8}|events![^:]+:.{8})$/s

/** Returns the prefix of the sublevel if the key looks like one of a log; '' stands for the root. */
export function logPrefixOf(key: string): string | undefined {
  return logKeyPattern.exec(key)?.[1]
}

/** True for a key that a log writes when it is created. */
export function isFirstKey(key: string): boolean {
  return key.endsWith(logIdKey)
}

/** True for the key of a commit, which no other commit writes. */
export function isCommitKey(key: string): boolean {
  return key.includes('!commits!')
}

/**
 * For a log at the root. Packs are compressed copies of blocks. They belong to one store, which makes them again by
 * itself.
 */
export function isPackKey(key: string): boolean {
  return key.startsWith(metaPrefix) && isPackEntry(key.slice(metaPrefix.length))
}

/** For a log at the root. */
export function isPendingErasureKey(key: string): boolean {
  return key.startsWith('!meta!erasure:')
}

/** True if an opening must not wait for the entries between two keys: a log may have millions of scheduled events. */
export function isReadLater(first: string, last: string): boolean {
  return waitingPrefixes.some((prefix) => {
    const at = first.indexOf(prefix)
    return at >= 0 && last.startsWith(first.slice(0, at + prefix.length))
  })
}
