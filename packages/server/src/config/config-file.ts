import { readFile } from 'node:fs/promises'
import { homedir } from 'node:os'
import { pathOfText } from '@goethe/core/internal/arguments'
import type { Config } from './config.js'
import { readConfig } from './read-config.js'
import { ConfigError } from './config-error.js'
import type { ConfigSources } from './config-sources.js'

/**
 * Like `readConfig`, but also reads the file that `path` or GOETHE_CONFIG names, if any. Rejects
 * with ConfigError if that file cannot be read.
 */
export async function loadConfig(
  sources: Omit<ConfigSources, 'file'> & { path?: string | undefined },
): Promise<Config> {
  const { path: named = sources.env?.['GOETHE_CONFIG'], ...rest } = sources
  if (named === undefined || named === '') return readConfig(rest)
  const path = pathOfText(named, homedir())
  if ('expected' in path) {
    throw new ConfigError([`The configuration is '${named}', but should be ${path.expected}`])
  }
  return readConfig({ ...rest, file: { path: path.value, text: await textOf(path.value) } })
}

async function textOf(path: string): Promise<string> {
  try {
    return await readFile(path, 'utf8')
  } catch (error) {
    throw new ConfigError([`The configuration ${path} cannot be read: ${(error as Error).message}`])
  }
}
