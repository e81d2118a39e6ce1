/** Decides at which address the requests for a bucket arrive. Errors do not repeat an address, which may have a password. */
import { isIP } from 'node:net'
import { ArgumentError } from '@goethe/core'

export interface S3Server {
  /** With the bucket in its host or its path. */
  readonly base: URL
  readonly region: string
  /** The certificates that replace the usual authorities, in the format PEM. */
  readonly authorities?: string | undefined
}

export interface ServerChoice {
  readonly endpoint: string | undefined
  readonly region: string | undefined
  readonly virtualHost: boolean
  /** These two choose among Amazon's addresses, so `endpoint` overrides them. */
  readonly fips?: boolean
  readonly dualStack?: boolean
}

/** The beginnings of the regions that are not below amazonaws.com. A test compares them with those of the SDK. */
const domains: Readonly<Record<string, string>> = {
  'cn-': 'amazonaws.com.cn',
  'eusc-de-': 'amazonaws.eu',
  'us-iso-': 'c2s.ic.gov',
  'us-isob-': 'sc2s.sgov.gov',
  'us-isof-': 'csp.hci.ic.gov',
  'eu-isoe-': 'cloud.adc-e.uk',
}

/** Throws ArgumentError. */
export function serverOf(bucket: string, choice: ServerChoice): S3Server {
  const { endpoint, region = 'us-east-1', virtualHost } = choice
  if (!/^[\w-]+$/.test(region))
    throw new ArgumentError("'region' must be a name such as 'eu-central-1'")
  const base = checkedEndpoint(endpoint ?? amazonIn(region, choice))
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

function amazonIn(region: string, { fips, dualStack }: ServerChoice): string {
  if (fips && region.startsWith('cn-')) {
    throw new ArgumentError(
      'S3 has no FIPS endpoints in China, so AWS_USE_FIPS_ENDPOINT or use_fips_endpoint must be false',
    )
  }
  const domain = Object.entries(domains).find(([start]) => region.startsWith(start))?.[1]
  const service = `s3${fips ? '-fips' : ''}${dualStack ? '.dualstack' : ''}`
  return `https://${service}.${region}.${domain ?? 'amazonaws.com'}`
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
