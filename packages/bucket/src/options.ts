import { resolve } from 'node:path'
import { fileURLToPath, pathToFileURL } from 'node:url'
import { ArgumentError, type Clock } from '@goethe/core'
import { checkBoolean, checkOptions, describeValue, durationMsOfText } from '@goethe/core/contract'
import { Bucket } from './objects/bucket.js'
import { FileObjects } from './objects/file-objects.js'
import type { ObjectStore } from './objects/object-store.js'
import { type BucketCredentials, S3Objects } from './objects/s3-objects.js'

/** Where the bucket of a log is, and how the log uses it. */
export interface BucketOptions {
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
  /** Time between two uploads, or two looks of a replica; in milliseconds or as text. Default: '1s'. */
  interval?: number | string | undefined
  /** How far back restores reach. Default: '7d'. */
  history?: number | string | undefined
  /** Asks a running writer to stop. Default: false, so the opening rejects with GOETHE_LOCKED. */
  takeOver?: boolean | undefined
  /** @internal Stands in for the objects at `url`. */
  objects?: ObjectStore | undefined
  /** @internal */
  limits?: Partial<Limits> | undefined
}

/** Sizes and times that only tests change. */
const limits = {
  /** Bytes of the writes in a link, and of the entries in a part, before compression. */
  objectBytes: 8 * 1024 * 1024,
  /** A shorter chain is not worth a checkpoint. */
  checkpointBytes: 64 * 1024 * 1024,
  rollLinks: 128,
  /** How often a writer looks for a knock, and how long a newcomer waits for its answer. */
  knockMs: 2000,
  silenceMs: 10_000,
  /** How long a writer keeps its segments for a bucket that does not answer. */
  holdMs: 24 * 3_600_000,
  closeMs: 30_000,
}
export type Limits = typeof limits

export interface BucketSettings extends Limits {
  readonly bucket: Bucket
  readonly intervalMs: number
  readonly historyMs: number
  readonly takeOver: boolean
}

/** Throws ArgumentError. Sends no request. The caller ends `bucket`. */
export function bucketSettings(given: string | BucketOptions, clock: Clock): BucketSettings {
  const options = typeof given === 'string' ? { url: given } : given
  const known = ['url', 'endpoint', 'region', 'credentials', 'interval', 'history', 'takeOver']
  checkOptions(
    options,
    options?.objects || options?.limits ? [...known, 'objects', 'limits'] : known,
  )
  return {
    ...limits,
    ...options.limits,
    intervalMs: durationMs('interval', options.interval ?? '1s'),
    historyMs: durationMs('history', options.history ?? '7d'),
    takeOver: checkBoolean('takeOver', options.takeOver),
    bucket: new Bucket(options.objects ?? objectsAt(options), clock),
  }
}

function durationMs(name: string, value: number | string): number {
  const ms = typeof value === 'string' ? durationMsOfText(value) : value
  if (typeof ms === 'number' && ms >= 1 && Number.isFinite(ms)) return ms
  throw new ArgumentError(
    `'${name}' is a number of milliseconds, or a duration such as '5s'; got ${describeValue(value)}`,
  )
}

/** Errors do not repeat an address, because it may have a password. */
function objectsAt({ url, endpoint, region, credentials }: BucketOptions): ObjectStore {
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
