/** Decides which bucket a command means, and explains its errors. */
import type { BucketOptions } from '@goethe/bucket'
import { type GoetheErrorDetails, isGoetheError } from '@goethe/core'
import { type Command, Option } from 'commander'
import { exitCode } from '../output/exit-code.js'
import { Failure, exitCodeOf, messageOf } from '../output/failure.js'
import type { Environment } from '../shell.js'

export interface BucketPlaceOptions {
  bucketEndpoint?: string
  bucketRegion?: string
  bucketVirtualHost?: boolean
  bucketInstanceRole?: boolean
}

export const credentialsHelp = `A bucket is s3://BUCKET/PREFIX or file:///DIRECTORY. The credentials come from AWS_ACCESS_KEY_ID and
AWS_SECRET_ACCESS_KEY, a profile (AWS_PROFILE), a web identity or the role of a container.`

/** Adds the flags that `goethe serve` has for the server of a bucket. */
export function withBucketOptions(command: Command): Command {
  const options = [
    new Option(
      '--bucket-endpoint <url>',
      "server of the bucket (GOETHE_BUCKET_ENDPOINT, AWS_ENDPOINT_URL); default: Amazon's",
    ),
    new Option('--bucket-region <name>', 'region of the bucket (GOETHE_BUCKET_REGION, AWS_REGION)'),
    new Option(
      '--bucket-virtual-host',
      'put the bucket before the host of the endpoint (GOETHE_BUCKET_VIRTUAL_HOST)',
    ),
    new Option(
      '--bucket-instance-role',
      'without other credentials, use the role of the EC2 instance (GOETHE_BUCKET_INSTANCE_ROLE)',
    ),
  ]
  for (const option of options) command.addOption(option.helpGroup('Which bucket:'))
  return command
}

export function isBucketUrl(text: string): boolean {
  return /^(s3|file):\/\//.test(text)
}

/** Without an address, GOETHE_BUCKET names the bucket. */
export function bucketOf(
  given: string | undefined,
  options: BucketPlaceOptions,
  environment: Environment,
): BucketOptions {
  const url = given ?? environment['GOETHE_BUCKET']
  if (!url) {
    throw new Failure('The command needs a bucket', {
      advice: 'Pass its address, such as s3://company/orders, or set GOETHE_BUCKET',
      exitCode: exitCode.wrongUsage,
    })
  }
  return {
    url,
    endpoint: options.bucketEndpoint ?? environment['GOETHE_BUCKET_ENDPOINT'],
    region: options.bucketRegion ?? environment['GOETHE_BUCKET_REGION'],
    virtualHost: options.bucketVirtualHost ?? isOn('GOETHE_BUCKET_VIRTUAL_HOST', environment),
    instanceRole: options.bucketInstanceRole ?? isOn('GOETHE_BUCKET_INSTANCE_ROLE', environment),
  }
}

/** Takes the values that a server takes. */
function isOn(variable: string, environment: Environment): boolean {
  const value = environment[variable] || 'false'
  if (['true', '1', 'false', '0'].includes(value)) return value === 'true' || value === '1'
  throw new Failure(`${variable} must be true or false`, { exitCode: exitCode.wrongUsage })
}

export function isAboutBucket(error: unknown): boolean {
  return detailsOf(error).some(({ service }) => service === 'bucket')
}

/** The details of an error and of its causes, because a log may wrap the error of its bucket. */
function detailsOf(error: unknown): GoetheErrorDetails[] {
  return isGoetheError(error) ? [error.details, ...detailsOf(error.cause)] : []
}

/** Replaces the usual advice, which is about servers and their tokens. */
export function bucketFailure(cause: unknown): unknown {
  if (!isGoetheError(cause) || !isAboutBucket(cause)) return cause
  const isAdvised = detailsOf(cause).some(({ hasAdvice }) => hasAdvice)
  const advice = isAdvised ? undefined : advices[cause.code]
  return new Failure(messageOf(cause), {
    ...(advice && { advice }),
    exitCode: exitCodeOf(cause),
    cause,
  })
}

export function explainBucket(cause: unknown): never {
  throw bucketFailure(cause)
}

const advices: Partial<Record<string, string>> = {
  GOETHE_UNAVAILABLE: 'Check the network, and --bucket-endpoint or AWS_ENDPOINT_URL',
  GOETHE_LOCKED:
    'To replace that writer, start a server with --bucket-take-over. To only read, use --bucket-replica',
}
