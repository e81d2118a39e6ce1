/**
 * Finds credentials with the providers of the AWS SDK. Only a bucket without fixed keys loads this file.
 *
 * It does not use the SDK's own chain, which ends at the metadata address of the machine, and which takes another
 * identity when the intended one fails.
 */
import { fromHttp } from '@aws-sdk/credential-provider-http'
import { type FromIniInit, fromIni } from '@aws-sdk/credential-provider-ini'
import { fromTokenFile, fromWebToken } from '@aws-sdk/credential-provider-web-identity'
import { fromInstanceMetadata } from '@smithy/credential-provider-imds'
import { limitCredentialProcesses } from './aws-process.js'
import { type AwsProfile, readProfile } from './aws-profile.js'
import { ProviderRequests } from './aws-requests.js'
import { authoritiesOf, regionOf } from './aws-settings.js'
import { type BucketCredentials, NoCredentials, isNetworkFailure } from './s3-credentials.js'

export interface AwsSearch {
  readonly instanceRole: boolean
  /** The region of the bucket, if an option names it. */
  readonly region: string | undefined
}

export interface AwsAccess {
  readonly credentials: BucketCredentials
  readonly profile: AwsProfile
}

type Clients = Required<Pick<FromIniInit, 'clientConfig' | 'parentClientConfig'>>

interface Source {
  readonly name: string
  readonly advice: string
  /** True if each failure counts as transient, because its provider does not tell an outage from a refusal. */
  readonly mayPass?: boolean
  ask(): Promise<BucketCredentials>
}

const timeoutMs = 5000
const allowInstanceRole = 'pass --bucket-instance-role, or the option `instanceRole`'

/** Each call reads the files again and creates a new provider, so it finds rotated keys and tokens. */
export async function awsAccess(search: AwsSearch): Promise<AwsAccess> {
  const profile = await readProfile()
  const source = sourceOf(profile, search)
  const requests = new ProviderRequests()
  try {
    return { credentials: await requests.during(source.ask), profile }
  } catch (error) {
    throw failureOf(source, error, requests.hasMetOutage)
  }
}

/** The order is that of the SDK. */
function sourceOf(profile: AwsProfile, search: AwsSearch): Source {
  const { env } = process
  const region = regionOf(search, env, profile.settings) ?? 'us-east-1'
  if (profile.hasCredentials) {
    if (profile.needsInstanceRole) checkInstanceRole(search, `the profile '${profile.name}' needs`)
    const clients = clientsOf(profile, region, profile.asksIssuer)
    return {
      name: `the profile '${profile.name}'`,
      advice: 'run `aws sts get-caller-identity` for details',
      ask: () => askProfile(profile.name, region, clients),
    }
  }
  if (env['AWS_WEB_IDENTITY_TOKEN_FILE']) {
    const clients = clientsOf(profile, region, true)
    return {
      name: 'the web identity',
      advice: "check AWS_WEB_IDENTITY_TOKEN_FILE, AWS_ROLE_ARN and the role's trust policy",
      ask: () => fromTokenFile(clients)(),
    }
  }
  if (env['AWS_CONTAINER_CREDENTIALS_RELATIVE_URI'] || env['AWS_CONTAINER_CREDENTIALS_FULL_URI']) {
    return {
      name: 'the endpoint of the container',
      advice: 'check the variables AWS_CONTAINER_… and the role of the task or the pod',
      mayPass: true,
      ask: () => fromHttp({ timeout: timeoutMs, maxRetries: 0 })(),
    }
  }
  if (!search.instanceRole) {
    throw new NoCredentials(
      'set AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY, or provide a profile, a web identity or ' +
        `the role of a container. For the role of an EC2 instance, ${allowInstanceRole}`,
    )
  }
  checkInstanceRole(search, 'it needs')
  return {
    name: 'the metadata service',
    advice:
      'check that the instance has a role, and that its hop limit allows requests from containers',
    mayPass: true,
    ask: () => fromInstanceMetadata({ maxRetries: 0 })(),
  }
}

/** Configures the clients with which the providers ask STS and SSO. `asksIssuer` is true if they will ask either. */
function clientsOf(profile: AwsProfile, region: string, asksIssuer: boolean): Clients {
  // The SDK does not know AWS_DEFAULT_PROFILE, so it would take the endpoints from another profile.
  if (asksIssuer && profile.misleadsSdk) {
    throw new NoCredentials(
      `the profile '${profile.name}' or the default one has settings for endpoints, so set AWS_PROFILE ` +
        'instead of AWS_DEFAULT_PROFILE',
    )
  }
  const requestHandler = {
    connectionTimeout: timeoutMs,
    socketTimeout: timeoutMs,
    requestTimeout: timeoutMs,
    throwOnRequestTimeout: true,
    httpsAgent: { ca: asksIssuer ? authoritiesFor(profile) : undefined },
  }
  return {
    // With the mode `auto`, which a variable or a profile can set, a client asks the metadata address for its region.
    clientConfig: { defaultsMode: 'standard', profile: profile.name, requestHandler },
    // Without a region, a client would ask that address too.
    parentClientConfig: { region, profile: profile.name },
  }
}

function authoritiesFor({ settings }: AwsProfile): string | undefined {
  try {
    return authoritiesOf(process.env, settings)
  } catch (error) {
    throw new NoCredentials((error as Error).message)
  }
}

function checkInstanceRole({ instanceRole }: AwsSearch, whoNeeds: string): void {
  const need = `${whoNeeds} the role of the instance`
  if (!instanceRole) throw new NoCredentials(`${need}; ${allowInstanceRole}`, { hasAdvice: true })
  if (!['', 'false'].includes(process.env['AWS_EC2_METADATA_DISABLED'] ?? ''))
    throw new NoCredentials(`${need}, which AWS_EC2_METADATA_DISABLED forbids`)
}

function askProfile(profile: string, region: string, clients: Clients): Promise<BucketCredentials> {
  limitCredentialProcesses()
  const provider = fromIni({
    profile,
    ...clients,
    // The provider does not pass `clientConfig` on to the web identity of a profile.
    roleAssumerWithWebIdentity: ({ RoleArn, RoleSessionName, WebIdentityToken }) =>
      fromWebToken({
        roleArn: RoleArn!,
        roleSessionName: RoleSessionName!,
        webIdentityToken: WebIdentityToken!,
        ...clients,
      })(),
  })
  return provider({ callerClientConfig: { region: () => Promise.resolve(region) } })
}

/** The message of an error may repeat a token, or what a program has printed. So this takes only its name. */
function failureOf(source: Source, error: unknown, hasMetOutage: boolean): NoCredentials {
  const { name, code, $metadata } = Object(error) as {
    name?: string
    code?: string
    $metadata?: { httpStatusCode?: number }
  }
  const cause = String(code ?? name)
  const isTelling = /^[A-Z][A-Za-z_]{2,60}$/.test(cause) && !/^(\w*Provider)?Error$/.test(cause)
  const mayPass =
    hasMetOutage ||
    source.mayPass === true ||
    ($metadata?.httpStatusCode ?? 0) >= 500 ||
    // STS names a code in each refusal, and a gateway does not.
    ($metadata?.httpStatusCode !== undefined && /^(Unknown|(Syntax|Type)?Error)$/.test(cause)) ||
    isNetworkFailure(error) ||
    /Throttl|RequestLimitExceeded|TooManyRequests|SlowDown|IDPCommunication/.test(cause)
  const told = isTelling ? ` (${cause})` : ''
  return new NoCredentials(`${source.name} gives none${told}; ${source.advice}`, {
    mayPass,
    hasAdvice: true,
  })
}
