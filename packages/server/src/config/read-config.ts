/**
 * Reads the configuration of a server: from flags, from variables GOETHE_* in the environment, and
 * from a file, with this priority; other settings have defaults. All of it is checked before
 * anything starts.
 */
import { configProblems } from './config-check.js'
import { ConfigError } from './config-error.js'
import { settings } from './config-settings.js'
import { type ConfigSources, rawValues } from './config-sources.js'
import { parseValue } from './config-value.js'
import type { Config } from './config.js'

/**
 * Builds a configuration. Throws a ConfigError that names every invalid value, its source and what
 * would be valid.
 */
export function readConfig(sources: ConfigSources = {}): Config {
  const { values, problems } = rawValues(sources)
  const config: Record<string, unknown> = {}
  for (const setting of settings()) {
    const raw = values.get(setting.key)
    if (raw === undefined) {
      setValue(config, setting.key, structuredClone(setting.default))
      continue
    }
    const parsed = parseValue(setting.kind, raw.value)
    if ('value' in parsed) setValue(config, setting.key, parsed.value)
    else {
      // Sizes and times show their notation; for other numbers, the default serves as an example.
      const example =
        setting.kind.type === 'count' ? `; its default is ${String(setting.default)}` : ''
      for (const problem of parsed.problems) problems.push(`${raw.source} ${problem}${example}`)
    }
  }
  // Checks combinations of settings only if each value is valid.
  if (problems.length === 0) problems.push(...configProblems(config as unknown as Config))
  if (problems.length > 0) throw new ConfigError(problems)
  return config as unknown as Config
}

/** The default configuration, with optional changes for tests. */
export function defaultConfig(changes: ConfigSources['flags'] = {}): Config {
  return readConfig({ flags: changes })
}

function setValue(config: Record<string, unknown>, key: string, value: unknown): void {
  const parts = key.split('.')
  const last = parts.pop()!
  const parent = parts.reduce((at, part) => {
    return (at[part] ??= {}) as Record<string, unknown>
  }, config)
  parent[last] = value
}
