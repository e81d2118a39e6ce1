/** Recognizes the keys of a log in a damaged database. Each key is a text with a character for each byte. */

/** Entries that a log has, behind the prefix of its sublevel. */
const telling = /^((?:![#-~]+!)*?)!(?:meta!(?:format|log)|commits!.{8}|events![^:]+:.{8})$/s

/** Returns the prefix of the sublevel if the key looks like one of a log; '' stands for the root. */
export function logPrefixOf(key: string): string | undefined {
  return telling.exec(key)?.[1]
}

/** True for a key that a log writes when it is created. */
export function isFirstKey(key: string): boolean {
  return key.endsWith('!meta!log')
}

/** True for the key of a commit, which no other commit writes. */
export function isCommitKey(key: string): boolean {
  return key.includes('!commits!')
}
