/** Creates the flags of `goethe serve` from the settings of the server, so that none is missing. */
import { textOfDuration, textOfSize } from '@goethe/core/internal/text'
import type { Setting } from '@goethe/server'
import { type Command, Option } from 'commander'

/** The headings in the help, by the first part of a setting's key. */
const headings: Record<string, string> = {
  data: 'Storage:',
  durability: 'Storage:',
  index: 'Storage:',
  eventBytesMax: 'Storage:',
  queueBytesMax: 'Storage:',
  disk: 'Storage:',
  bucket: 'Bucket:',
  grpc: 'Network:',
  http: 'Network:',
  legacy: 'Network:',
  legacySharing: 'Network:',
  tls: 'Security:',
  auth: 'Security:',
  insecure: 'Security:',
  limits: 'Limits:',
  keepalive: 'Limits:',
  cluster: 'Cluster:',
}

const placeholders = {
  count: '<number>',
  bytes: '<bytes>',
  duration: '<time>',
  list: '<json>',
  structure: '<json>',
} as const

/** Creates the option for a setting. */
export function settingOption(setting: Setting): Option {
  const { key, kind, description, default: value } = setting
  const heading = headings[key.split('.')[0]!] ?? 'Shutdown and logging:'
  const isOn = kind.type === 'switch' && value === true
  const text = isOn ? `Turn off this default: ${description}` : description
  return new Option(flagsOf(setting), `${text}${defaultText(setting)}`).helpGroup(heading)
}

function flagsOf({ key, kind, flag, default: value }: Setting): string {
  if (kind.type === 'switch') return value === true ? flag.replace('--', '--no-') : flag
  const name = key === 'data' ? `-d, ${flag}` : flag
  return `${name} ${placeholderOf(kind)}`
}

function placeholderOf(kind: Exclude<Setting['kind'], { type: 'switch' }>): string {
  if (kind.type === 'choice') return `<${kind.of.join('|')}>`
  return kind.type === 'text' ? `<${kind.placeholder ?? 'text'}>` : placeholders[kind.type]
}

/**
 * Returns the settings that were passed as flags. The server itself reads its configuration file
 * and the environment.
 */
export function typedSettings(
  command: Command,
  settings: readonly Setting[],
): Record<string, unknown> {
  const flags: Record<string, unknown> = {}
  for (const setting of settings) {
    const name = settingOption(setting).attributeName()
    if (command.getOptionValueSource(name) === 'cli')
      flags[setting.key] = command.getOptionValue(name)
  }
  return flags
}

function defaultText({ kind, default: value, description }: Setting): string {
  if (description.includes('Default:') || value === undefined) return ''
  if (kind.type === 'bytes') return ` Default: ${textOfSize(Number(value))}.`
  if (kind.type === 'duration') return ` Default: ${textOfDuration(Number(value))}.`
  const isPlain = typeof value === 'string' || typeof value === 'number'
  return isPlain ? ` Default: ${value}.` : ''
}
