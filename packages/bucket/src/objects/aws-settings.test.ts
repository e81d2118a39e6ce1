/** These tests only compute addresses. They send nothing. */
import { partition } from '@aws-sdk/core/client'
import { expect, test } from 'vitest'
import { type Settings, serverChoiceOf } from './aws-settings.js'
import { serverOf } from './s3-server.js'

const own = 'https://own.test'
const amazon = 'company.s3.us-east-1.amazonaws.com'

function hostWith(variables: Settings, profile?: Settings, endpoint?: string): string {
  const options = { endpoint, region: undefined, virtualHost: false }
  return serverOf('company', serverChoiceOf(options, variables, profile)).base.host
}

test.each([
  'eu-central-1',
  'us-gov-west-1',
  'cn-north-1',
  'eusc-de-east-1',
  'us-iso-east-1',
  'us-isob-east-1',
  'us-isof-south-1',
  'eu-isoe-west-1',
])('the region %s has the domain that the SDK gives it', (region) => {
  const host = `company.s3.${region}.${partition(region).dnsSuffix}`
  expect([hostWith({ AWS_REGION: region }), hostWith({}, { region })]).toEqual([host, host])
})

test.each<[Settings, Settings, string]>([
  [{ AWS_USE_FIPS_ENDPOINT: 'true' }, {}, 's3-fips'],
  [{ AWS_USE_DUALSTACK_ENDPOINT: 'TRUE' }, {}, 's3.dualstack'],
  [{ AWS_USE_FIPS_ENDPOINT: 'true' }, { use_dualstack_endpoint: 'True' }, 's3-fips.dualstack'],
  [{ AWS_USE_FIPS_ENDPOINT: '' }, { use_fips_endpoint: 'true' }, 's3-fips'],
  [{ AWS_USE_FIPS_ENDPOINT: 'False' }, { use_fips_endpoint: 'true' }, 's3'],
])('%j with the profile %j chooses %s, unless there is an endpoint', (variables, profile, name) => {
  expect(hostWith(variables, profile)).toBe(`company.${name}.us-east-1.amazonaws.com`)
  expect(hostWith({ AWS_ENDPOINT_URL: own, ...variables }, profile)).toBe('own.test')
})

test.each<[Settings, Settings]>([
  [{ AWS_ENDPOINT_URL_S3: own, AWS_ENDPOINT_URL: 'https://other.test' }, {}],
  [{ AWS_ENDPOINT_URL: own }, { 's3.endpoint_url': 'https://other.test' }],
  [{}, { 's3.endpoint_url': own, endpoint_url: 'https://other.test' }],
  [{ AWS_ENDPOINT_URL: '' }, { endpoint_url: own }],
])('the endpoint of %j with the profile %j can be ignored', (variables, profile) => {
  const ignoring = { AWS_IGNORE_CONFIGURED_ENDPOINT_URLS: 'true', ...variables }
  expect(hostWith(variables, profile)).toBe('own.test')
  expect(hostWith(ignoring, profile)).toBe(amazon)
  expect(hostWith(variables, { ignore_configured_endpoint_urls: 'true', ...profile })).toBe(amazon)
  expect(hostWith(ignoring, profile, 'https://option.test')).toBe('option.test')
})

test('a switch that is neither true nor false is refused by its name', () => {
  expect(() => hostWith({ AWS_USE_FIPS_ENDPOINT: '1' })).toThrow('AWS_USE_FIPS_ENDPOINT must be')
  expect(() => hostWith({}, { use_fips_endpoint: 'yes' })).toThrow('use_fips_endpoint must be')
})

test('FIPS in China is refused', () => {
  expect(() => hostWith({ AWS_USE_FIPS_ENDPOINT: 'true', AWS_REGION: 'cn-north-1' })).toThrow(
    'no FIPS endpoints',
  )
})
