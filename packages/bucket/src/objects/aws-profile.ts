/** Reads the profile that a variable names, or the default one, from the files of AWS's tools. */
import { readFile, stat } from 'node:fs/promises'
import { join } from 'node:path'
import { getHomeDir, parseKnownFiles } from '@smithy/core/config'
import type { Settings } from './aws-settings.js'
import { NoCredentials } from './s3-credentials.js'

export interface AwsProfile {
  readonly name: string
  readonly hasCredentials: boolean
  /** True if it, or a profile from which it takes credentials, would ask the metadata address. */
  readonly needsInstanceRole: boolean
  /** True if it gets its credentials from STS or SSO. */
  readonly asksIssuer: boolean
  /** True if the SDK would take the endpoints of STS and SSO from another profile: it does not know AWS_DEFAULT_PROFILE. */
  readonly misleadsSdk: boolean
  /** Its keys, and `s3.endpoint_url` of its section `services`. */
  readonly settings: Settings
}

const credentialsKey = /^(aws_\w*access_key\w*|role_arn|credential_process|login_session|sso_\w+)$/i
const issuerKey = /^(role_arn|login_session|sso_\w+)$/i
const endpointKey = /^(endpoint_url|services|ignore_configured_endpoint_urls)$/i

/** Also renews the SDK's copy of the files, so its providers see the profile that was checked here. */
export async function readProfile(): Promise<AwsProfile> {
  await checkReadable('AWS_SHARED_CREDENTIALS_FILE', 'credentials')
  await checkReadable('AWS_CONFIG_FILE', 'config')
  const variable = process.env['AWS_PROFILE'] ? 'AWS_PROFILE' : 'AWS_DEFAULT_PROFILE'
  const name = process.env[variable] || 'default'
  const sections = new Map<string | undefined, Settings>(
    Object.entries(await parseKnownFiles({ ignoreCache: true })),
  )
  if (name !== 'default' && !sections.has(name))
    throw new NoCredentials(`${variable} names the profile '${name}', which does not exist`)
  const profile = sections.get(name) ?? {}
  // A loop over a set also visits what it adds.
  const sources = new Set([profile])
  for (const source of sources) sources.add(sections.get(source['source_profile']) ?? profile)
  const services = sections.get(`services.${profile['services']}`)
  return {
    name,
    hasCredentials: hasKey(profile, credentialsKey),
    needsInstanceRole: [...sources].some(
      (source) => source['credential_source'] === 'Ec2InstanceMetadata',
    ),
    asksIssuer: hasKey(profile, issuerKey),
    misleadsSdk:
      variable !== 'AWS_PROFILE' &&
      name !== 'default' &&
      hasKey({ ...sections.get('default'), ...profile }, endpointKey),
    settings: { ...profile, 's3.endpoint_url': services?.['s3.endpoint_url'] },
  }
}

function hasKey(section: Settings, pattern: RegExp): boolean {
  return Object.keys(section).some((key) => pattern.test(key))
}

/** The SDK takes such a file for an empty one, and the log would then sign with the next source's identity. */
async function checkReadable(variable: string, name: string): Promise<void> {
  const named = process.env[variable]?.replace(/^~(?=\/)/, getHomeDir)
  const path = named || join(getHomeDir(), '.aws', name)
  // Containers often run as another user than the owner of their home directory.
  if (!named && (await stat(path).then(() => false, isForbidden))) return
  await readFile(path).catch(({ code }: NodeJS.ErrnoException) => {
    if (code === 'ENOENT' || code === 'ENOTDIR') return
    if (isForbidden({ code })) throw new NoCredentials(`this user may not read ${path}`)
    throw new NoCredentials(
      `${path} is not a readable file (${code}); correct it, or set ${variable}`,
      { hasAdvice: true },
    )
  })
}

function isForbidden({ code }: { code?: string | undefined }): boolean {
  return code === 'EACCES' || code === 'EPERM'
}
