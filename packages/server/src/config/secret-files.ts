/** Reads the files with secrets that settings name. */
import { readFile } from 'node:fs/promises'
import type { Config } from './config.js'
import { ConfigError } from './config-error.js'

/** The secrets that all members share, the newest first. Rejects with ConfigError if they cannot be read. */
export async function sharedSecrets({ cluster }: Pick<Config, 'cluster'>): Promise<string[]> {
  const text = await fileText('cluster.secretFile', cluster.secretFile)
  return text === undefined ? [] : secretsIn(text)
}

/**
 * Returns the secrets, one per line. A member presents the first and accepts all of them, so that a
 * new secret can replace an old one.
 */
function secretsIn(text: string): string[] {
  return text.split(/\s*\n\s*/).filter((line) => line !== '')
}

/**
 * Returns the text of a file, without spaces and line breaks at its ends. `setting` names the file
 * in errors. Rejects with ConfigError if the file cannot be read.
 */
export async function fileText(
  setting: string,
  path: string | undefined,
): Promise<string | undefined> {
  if (path === undefined) return undefined
  try {
    return (await readFile(path, 'utf8')).trim()
  } catch (error) {
    throw new ConfigError([
      `${setting} names ${path}, which cannot be read: ${(error as Error).message}`,
    ])
  }
}
