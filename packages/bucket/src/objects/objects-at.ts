import { resolve } from 'node:path'
import { fileURLToPath, pathToFileURL } from 'node:url'
import { ArgumentError } from '@goethe/core'
import { FileObjects } from './file-objects.js'
import type { ObjectStore } from './object-store.js'
import { type BucketCredentials, S3Objects } from './s3-objects.js'

/** Where a bucket is, and how to get in. */
export interface BucketAddress {
  /** `s3://BUCKET/PREFIX` or `file:///DIRECTORY`. Each log needs a prefix of its own. */
  url: string
  /** The server, unless it is Amazon's. Default: AWS_ENDPOINT_URL_S3 or AWS_ENDPOINT_URL. */
  endpoint?: string | undefined
  /** Default: AWS_REGION, AWS_DEFAULT_REGION, or 'us-east-1'. */
  region?: string | undefined
  /** Default: AWS_ACCESS_KEY_ID, AWS_SECRET_ACCESS_KEY and AWS_SESSION_TOKEN. */
  credentials?:
    | BucketCredentials
    | (() => BucketCredentials | Promise<BucketCredentials>)
    | undefined
}

export const addressOptions: readonly string[] = ['url', 'endpoint', 'region', 'credentials']

/** Errors do not repeat an address, because it may have a password. */
export function objectsAt({ url, endpoint, region, credentials }: BucketAddress): ObjectStore {
  if (typeof url === 'string' && url.startsWith('file:///')) {
    const root = resolve(fileURLToPath(url))
    return new FileObjects(pathToFileURL(root).href, root)
  }
  const [, name, path = ''] = /^s3:\/\/(\w[\w.-]*)((?:\/[\w.=+-]+)*)\/?$/.exec(String(url)) ?? []
  if (name === undefined || /\/\.\.?(\/|$)/.test(path)) {
    throw new ArgumentError(
      "A bucket is 's3://BUCKET/PREFIX' or 'file:///DIRECTORY'. A prefix has letters, digits and " +
        'the signs / . _ - = +, and no credentials',
    )
  }
  const { env } = process
  region ||= env['AWS_REGION'] || env['AWS_DEFAULT_REGION'] || 'us-east-1'
  if (!/^[\w-]+$/.test(region)) throw new ArgumentError("'region' is a name such as 'eu-central-1'")
  endpoint ||= env['AWS_ENDPOINT_URL_S3'] || env['AWS_ENDPOINT_URL']
  const fixed = credentials ?? {
    accessKeyId: env['AWS_ACCESS_KEY_ID'] ?? '',
    secretAccessKey: env['AWS_SECRET_ACCESS_KEY'] ?? '',
    sessionToken: env['AWS_SESSION_TOKEN'],
  }
  return new S3Objects({
    url: `s3://${name}${path}`,
    base: endpoint ? baseAt(endpoint, name) : amazonBase(name, region),
    prefix: path === '' ? '' : `${path.slice(1)}/`,
    region,
    credentials: typeof fixed === 'function' ? fixed : () => fixed,
  })
}

function baseAt(endpoint: string, name: string): URL {
  const base = URL.canParse(endpoint) ? new URL(endpoint) : undefined
  if (!base || !/^https?:$/.test(base.protocol) || base.username || base.password || base.search) {
    throw new ArgumentError(
      "'endpoint' is an address such as 'https://host:9000', without credentials",
    )
  }
  base.pathname = `${base.pathname.replace(/\/$/, '')}/${name}`
  return base
}

function amazonBase(name: string, region: string): URL {
  const host = `s3.${region}.amazonaws.com${region.startsWith('cn-') ? '.cn' : ''}`
  // The certificate covers no name with a dot.
  return new URL(/^[a-z\d-]+$/.test(name) ? `https://${name}.${host}` : `https://${host}/${name}`)
}
