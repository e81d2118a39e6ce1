/** Decides at which address the requests for a bucket arrive. Errors do not repeat an address, which may have a password. */
import { isIP } from 'node:net'
import { ArgumentError } from '@goethe/core'

export interface S3Server {
  /** With the bucket in its host or its path. */
  readonly base: URL
  readonly region: string
}

export interface ServerChoice {
  readonly endpoint: string | undefined
  readonly region: string | undefined
  readonly virtualHost: boolean
}

/** Throws ArgumentError. */
export function serverOf(
  bucket: string,
  { endpoint, region = 'us-east-1', virtualHost }: ServerChoice,
): S3Server {
  if (!/^[\w-]+$/.test(region))
    throw new ArgumentError("'region' must be a name such as 'eu-central-1'")
  const amazon = `https://s3.${region}.amazonaws.com${region.startsWith('cn-') ? '.cn' : ''}`
  const base = checkedEndpoint(endpoint ?? amazon)
  // Amazon's certificate covers no name with a dot.
  if (virtualHost || (endpoint === undefined && /^[a-z\d-]+$/.test(bucket))) {
    if (!/^[a-z\d-]+(\.[a-z\d-]+)*$/.test(bucket) || isIP(base.hostname.replaceAll(/[[\]]/g, ''))) {
      throw new ArgumentError(
        "With 'virtualHost', the bucket becomes part of a host name. So its name must have only lowercase " +
          'letters, digits, hyphens and dots, and the endpoint must not be an IP address',
      )
    }
    return {
      base: checkedEndpoint(`${base.protocol}//${bucket}.${base.host}${base.pathname}`),
      region,
    }
  }
  base.pathname = `${base.pathname.replace(/\/$/, '')}/${bucket}`
  return { base, region }
}

function checkedEndpoint(endpoint: string): URL {
  const base = URL.canParse(endpoint) ? new URL(endpoint) : undefined
  if (!base || !/^https?:$/.test(base.protocol) || base.username || base.password || base.search) {
    throw new ArgumentError(
      "'endpoint' must be an address such as 'https://host:9000', without credentials",
    )
  }
  return base
}
