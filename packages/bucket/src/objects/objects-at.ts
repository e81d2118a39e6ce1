import { resolve } from 'node:path'
import { fileURLToPath, pathToFileURL } from 'node:url'
import { ArgumentError, systemClock } from '@goethe/core'
import { checkBoolean } from '@goethe/core/internal/arguments'
import type { AwsSearch } from './aws-credentials.js'
import { type Settings, authoritiesOf, serverChoiceOf } from './aws-settings.js'
import { FileObjects } from './file-objects.js'
import type { ObjectStore } from './object-store.js'
import { type BucketCredentials, NoCredentials } from './s3-credentials.js'
import { S3Objects, type S3Place } from './s3-objects.js'
import { type S3Server, serverOf } from './s3-server.js'

/** The address and the credentials of a bucket. */
export interface BucketAddress {
  /** `s3://BUCKET/PREFIX` or `file:///DIRECTORY`. Each log needs a prefix of its own. */
  url: string
  /** The server, unless it is Amazon's. Default: AWS_ENDPOINT_URL_S3, AWS_ENDPOINT_URL, or that of the profile. */
  endpoint?: string | undefined
  /** Default: AWS_REGION, AWS_DEFAULT_REGION, that of the profile, or 'us-east-1'. */
  region?: string | undefined
  /** Puts the bucket before the host of `endpoint`, as in `https://BUCKET.host`. Default: false, so it is in the path. */
  virtualHost?: boolean | undefined
  /**
   * Default: AWS_ACCESS_KEY_ID, AWS_SECRET_ACCESS_KEY and AWS_SESSION_TOKEN. Without those: a profile, a web
   * identity, or the role of a container.
   */
  credentials?:
    | BucketCredentials
    | (() => BucketCredentials | Promise<BucketCredentials>)
    | undefined
  /** Lets the log ask the metadata service of an EC2 instance, if it finds no other credentials. Default: false. */
  instanceRole?: boolean | undefined
}

export const addressOptions: readonly string[] = [
  'url',
  'endpoint',
  'region',
  'virtualHost',
  'credentials',
  'instanceRole',
]

/** Errors do not repeat an address, because it may have a password. */
export function objectsAt(address: BucketAddress): ObjectStore {
  const { url } = address
  const virtualHost = checkBoolean('virtualHost', address.virtualHost)
  const instanceRole = checkBoolean('instanceRole', address.instanceRole)
  if (typeof url === 'string' && url.startsWith('file:///')) {
    const root = resolve(fileURLToPath(url))
    return new FileObjects(pathToFileURL(root).href, root)
  }
  const [, name, path = ''] = /^s3:\/\/(\w[\w.-]*)((?:\/[\w.=+-]+)*)\/?$/.exec(String(url)) ?? []
  if (name === undefined || /\/\.\.?(\/|$)/.test(path)) {
    throw new ArgumentError(
      "A bucket must be 's3://BUCKET/PREFIX' or 'file:///DIRECTORY'. A prefix may have letters, digits and " +
        'the characters / . _ - = +, and no credentials',
    )
  }
  const options = { endpoint: address.endpoint, region: address.region, virtualHost }
  const variables = { ...process.env }
  const serverWith = (profile?: Settings): S3Server => {
    const server = serverOf(name, serverChoiceOf(options, variables, profile))
    if (server.base.protocol === 'http:') return server
    return { authorities: authoritiesOf(variables, profile), ...server }
  }
  const server = serverWith()
  const given = address.credentials ?? keysOfVariables()
  const access: Access =
    given === undefined
      ? accessFromAws(serverWith, { instanceRole, region: options.region })
      : { credentials: typeof given === 'function' ? given : () => given, server: () => server }
  const prefix = path === '' ? '' : `${path.slice(1)}/`
  return new S3Objects({ url: `s3://${name}${path}`, prefix, ...access }, systemClock())
}

type Access = Pick<S3Place, 'credentials' | 'server'>

function variable(name: string): string | undefined {
  return process.env[name] || undefined
}

/** Half a pair is a mistake, and no reason to take another identity. */
function keysOfVariables(): BucketCredentials | undefined {
  const accessKeyId = variable('AWS_ACCESS_KEY_ID') ?? ''
  const secretAccessKey = variable('AWS_SECRET_ACCESS_KEY') ?? ''
  if (accessKeyId === '' && secretAccessKey === '') return undefined
  return { accessKeyId, secretAccessKey, sessionToken: variable('AWS_SESSION_TOKEN') }
}

/** The first answer decides the server, so a changed profile cannot move an open log to another. */
function accessFromAws(serverWith: (profile: Settings) => S3Server, search: AwsSearch): Access {
  let server: S3Server | undefined
  return {
    async credentials() {
      const { awsAccess } = await import('./aws-credentials.js')
      const { credentials, profile } = await awsAccess(search)
      try {
        server ??= serverWith(profile.settings)
      } catch (error) {
        throw new NoCredentials(`check the profile '${profile.name}': ${(error as Error).message}`)
      }
      return credentials
    },
    server: () => server!,
  }
}
