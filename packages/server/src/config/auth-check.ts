/** Finds entries of `auth` that are valid in themselves but can never have an effect. */
import { createHash } from 'node:crypto'
import { canMatch } from '../grants.js'
import type { AuthConfig } from './config-auth.js'

const emptyHash = createHash('sha256').digest('hex')

/** Returns a sentence for each entry that no caller could ever use. */
export function authProblems({ tokens, jwt, certificates }: AuthConfig): string[] {
  const hashes = tokens.map(({ sha256 }) => sha256.toLowerCase())
  const subjects = certificates.map(({ subject }) => subject)
  return [
    ...repetitions('auth.tokens', 'sha256', hashes),
    ...hashes.flatMap((hash, index) => {
      if (hash !== emptyHash) return []
      return [
        `auth.tokens[${index}].sha256 is the hash of an empty text, which is not a token. ` +
          'Create a token with `goethe token`',
      ]
    }),
    ...repetitions('auth.certificates', 'subject', subjects),
    ...tokens.flatMap(({ grants }, index) => patternProblems(`auth.tokens[${index}]`, grants)),
    ...patternProblems('auth.jwt', jwt?.grants ?? []),
    ...certificates.flatMap(({ grants }, index) => {
      return patternProblems(`auth.certificates[${index}]`, grants)
    }),
  ]
}

/** Only the first entry of several with the same value is ever found. */
function repetitions(setting: string, field: string, values: readonly string[]): string[] {
  return values.flatMap((value, index) => {
    const first = values.indexOf(value)
    if (first === index) return []
    return [
      `${setting}[${index}] has the same ${field} as ${setting}[${first}], so its grants have ` +
        'no effect. Remove one of the two, or move all grants to one entry',
    ]
  })
}

function patternProblems(path: string, grants: readonly { topics: string }[]): string[] {
  return grants.flatMap(({ topics }, index) => {
    if (canMatch(topics)) return []
    return [
      `${path}.grants[${index}].topics is ${JSON.stringify(topics)}, which no topic can match: ` +
        "names have 1 to 255 bytes, no ':' and no control characters",
    ]
  })
}
