/** The settings of AWS's tools that say where a bucket is. An option comes first, then a variable, then the profile. */
import { readFileSync } from 'node:fs'
import { ArgumentError } from '@goethe/core'
import type { ServerChoice } from './s3-server.js'

/** Variables of the process, or the keys of a profile. */
export type Settings = Readonly<Record<string, string | undefined>>

type ServerOptions = Pick<ServerChoice, 'endpoint' | 'region' | 'virtualHost'>

/** Throws ArgumentError. */
export function serverChoiceOf(
  options: ServerOptions,
  variables: Settings,
  profile: Settings = {},
): ServerChoice {
  const isOn = (key: string): boolean => switchOf(key, variables, profile)
  const configured =
    variables['AWS_ENDPOINT_URL_S3'] ||
    variables['AWS_ENDPOINT_URL'] ||
    profile['s3.endpoint_url'] ||
    profile['endpoint_url'] ||
    undefined
  return {
    endpoint:
      options.endpoint || (isOn('ignore_configured_endpoint_urls') ? undefined : configured),
    region: regionOf(options, variables, profile),
    virtualHost: options.virtualHost,
    fips: isOn('use_fips_endpoint'),
    dualStack: isOn('use_dualstack_endpoint'),
  }
}

export function regionOf(
  { region }: Pick<ServerOptions, 'region'>,
  variables: Settings,
  profile: Settings,
): string | undefined {
  const named = variables['AWS_REGION'] || variables['AWS_DEFAULT_REGION'] || profile['region']
  return region || named || undefined
}

/** Reads the certificates that replace the usual authorities, if a setting names any. Throws ArgumentError. */
export function authoritiesOf(variables: Settings, profile: Settings = {}): string | undefined {
  const { name, value: path } = settingOf('ca_bundle', variables, profile)
  if (!path) return undefined
  let text: string
  try {
    text = readFileSync(path, 'utf8')
  } catch (error) {
    const { code } = error as NodeJS.ErrnoException
    throw new ArgumentError(`${name} must name a readable file, but ${path} is none (${code})`)
  }
  if (/-----BEGIN (TRUSTED |X509 )?CERTIFICATE-----/.test(text)) return text
  throw new ArgumentError(`${name} must name a file of PEM certificates, but ${path} has none`)
}

/** AWS's tools disagree on other values, such as 1. A guess could send the log to the wrong server. */
function switchOf(key: string, variables: Settings, profile: Settings): boolean {
  const { name, value } = settingOf(key, variables, profile)
  if (!value || /^false$/i.test(value)) return false
  if (/^true$/i.test(value)) return true
  throw new ArgumentError(`${name} must be 'true' or 'false'`)
}

function settingOf(
  key: string,
  variables: Settings,
  profile: Settings,
): { name: string; value: string | undefined } {
  const name = `AWS_${key.toUpperCase()}`
  return variables[name] ? { name, value: variables[name] } : { name: key, value: profile[key] }
}
