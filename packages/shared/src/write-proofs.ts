/**
 * A process proves to the owner that it may write the directory: it creates a file there, whose name is the
 * hash of its token. The mode of the socket alone would miss access control lists, read-only mounts and
 * named pipes. Those who can only list the directory do not learn the token.
 */
import { createHash, randomBytes } from 'node:crypto'
import { existsSync, readdirSync, unlinkSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { BoundedMap } from '@goethe/core/internal/support'

/** The owner forgets the token that was not used for longest. That many need about 10 MB. */
const tokensMax = 100_000

export function newToken(): string {
  return randomBytes(24).toString('base64url')
}

/** A proof counts for the present owner only. */
export function writeProof(directory: string, token: string): void {
  writeFileSync(proofPath(directory, token), '', { flag: 'a' })
}

/** The tokens that an owner accepts. */
export class ProvenTokens {
  readonly #directory: string
  readonly #tokens = new BoundedMap<string, true>(tokensMax)

  /** Removes the proofs that earlier owners have left. */
  constructor(directory: string) {
    this.#directory = directory
    for (const name of readdirSync(directory)) {
      if (/^goethe\.[0-9a-f]{64}\.proof$/.test(name)) removeIfAllowed(join(directory, name))
    }
  }

  admits(token: string): boolean {
    if (!this.#tokens.has(token)) {
      const path = proofPath(this.#directory, token)
      if (!existsSync(path)) return false
      removeIfAllowed(path)
    }
    this.#tokens.setNewest(token, true)
    return true
  }
}

function proofPath(directory: string, token: string): string {
  return join(directory, `goethe.${createHash('sha256').update(token).digest('hex')}.proof`)
}

export function removeIfAllowed(path: string): void {
  try {
    unlinkSync(path)
  } catch {
    // The file is gone, or it belongs to another user and the directory has the sticky bit.
  }
}
