import { subscribe, unsubscribe } from 'node:diagnostics_channel'
import dns from 'node:dns'
import { mkdir } from 'node:fs/promises'
import { createHash } from 'node:crypto'
import { join } from 'node:path'
import { inspect } from 'node:util'
import { beforeEach, expect, onTestFinished, test, vi } from 'vitest'
import { type AwsMocks, awsMocks } from '../../tests-support/aws-mocks.js'
import { loopbackServer } from '../../tests-support/loopback-server.js'
import type { ObjectStore } from './object-store.js'
import { type BucketAddress, objectsAt } from './objects-at.js'

const role = 'arn:aws:iam::111122223333:role/ASSUMED'
const keys = 'aws_access_key_id = PROFILE\naws_secret_access_key = secret'
let aws: AwsMocks

beforeEach(async () => {
  aws = await awsMocks()
})

function opened(options: Partial<BucketAddress> = {}): ObjectStore {
  const objects = objectsAt({ url: 's3://company/orders', ...options })
  onTestFinished(() => objects.close!())
  return objects
}

async function signerWith(options?: Partial<BucketAddress>): Promise<string> {
  await opened(options).get('knock')
  return aws.signer()
}

async function useWebIdentity(token: string): Promise<void> {
  vi.stubEnv('AWS_WEB_IDENTITY_TOKEN_FILE', await aws.write('token', token))
  vi.stubEnv('AWS_ROLE_ARN', role)
}

function useContainer(): void {
  vi.stubEnv('AWS_CONTAINER_CREDENTIALS_FULL_URI', `${aws.issuer.endpoint}/container`)
}

async function useProcess(script: string): Promise<void> {
  const path = await aws.write('process.mjs', script)
  await aws.write('config', `[default]\ncredential_process = "${process.execPath}" "${path}"`)
}

test('a web identity works without a warning and without the metadata service', async () => {
  const warn = vi.spyOn(process, 'emitWarning')
  await useWebIdentity('WEB')
  expect(await signerWith()).toBe('WEB us-east-1')
  expect(aws.s3.requests[0]!.headers['x-amz-security-token']).toBe('session')
  expect(aws.metadata.requests).toHaveLength(0)
  expect(warn).not.toHaveBeenCalled()
})

test('a renewal reads the rotated token', async () => {
  await useWebIdentity('FIRST')
  const objects = opened()
  await objects.get('knock')
  await aws.write('token', 'SECOND')
  aws.expired.add('FIRST')
  await objects.get('knock')
  expect(aws.signer()).toBe('SECOND us-east-1')
})

test('a renewal reads the rotated keys of a profile, and keeps the region', async () => {
  await aws.write('credentials', `[default]\n${keys}\nregion = eu-west-1`)
  const objects = opened()
  await objects.get('knock')
  await aws.write('credentials', `[default]\n${keys.replace('PROFILE', 'NEW')}`)
  aws.expired.add('PROFILE')
  await objects.get('knock')
  expect(aws.signer()).toBe('NEW eu-west-1')
})

test.each(['AWS_SHARED_CREDENTIALS_FILE', 'AWS_CONFIG_FILE'])(
  'a directory as %s is an error, and no reason to take another identity',
  async (variable) => {
    useContainer()
    const file = await aws.write('plain', '')
    await mkdir(`${file}-directory`)
    vi.stubEnv(variable, `${file}-directory`)
    await expect(signerWith()).rejects.toThrow('is not a readable file (EISDIR)')
    expect(aws.s3.requests).toHaveLength(0)
    vi.stubEnv(variable, join(file, 'absent'))
    await expect(signerWith()).resolves.toBeDefined()
  },
)

test('the endpoint of a container gets its token', async () => {
  useContainer()
  vi.stubEnv('AWS_CONTAINER_AUTHORIZATION_TOKEN_FILE', await aws.write('token', 'pod'))
  expect(await signerWith()).toBe('CONTAINER us-east-1')
  expect(aws.issuer.requests[0]!.headers.authorization).toBe('pod')
})

test('variables come first, then a profile, a web identity, a container and the instance', async () => {
  const options = { instanceRole: true }
  expect(await signerWith(options)).toBe('INSTANCE us-east-1')
  useContainer()
  await aws.write('config', '[default]\nregion = eu-west-1')
  expect(await signerWith(options)).toBe('CONTAINER eu-west-1')
  await useWebIdentity('WEB')
  expect(await signerWith(options)).toBe('WEB eu-west-1')
  await aws.write('credentials', `[default]\n${keys}`)
  expect(await signerWith(options)).toBe('PROFILE eu-west-1')
  expect(await signerWith({ region: 'eu-north-1' })).toBe('PROFILE eu-north-1')
  vi.stubEnv('AWS_ACCESS_KEY_ID', 'FIXED')
  await expect(signerWith(options)).rejects.toThrow('AWS_SECRET_ACCESS_KEY')
  vi.stubEnv('AWS_SECRET_ACCESS_KEY', 'secret')
  expect(await signerWith(options)).toBe('FIXED us-east-1')
})

test.each([
  ['endpoint_url = URL'],
  ['endpoint_url = OTHER\nservices = own\n[services own]\ns3 =\n  endpoint_url = URL'],
])('a profile names the server with %j', async (lines) => {
  const own = lines.replace('URL', aws.s3.endpoint).replace('OTHER', aws.issuer.endpoint)
  await aws.write('config', `[default]\n${keys}\n${own}`)
  vi.stubEnv('AWS_ENDPOINT_URL', undefined)
  vi.stubEnv('AWS_ENDPOINT_URL_S3', undefined)
  // If the profile did not count, the request would leave for Amazon.
  const lookup = vi.spyOn(dns, 'lookup').mockImplementation(() => {
    throw new Error('The test allows no lookup')
  })
  onTestFinished(() => lookup.mockRestore())
  expect(await signerWith()).toBe('PROFILE us-east-1')
})

test('a profile assumes a role, with keys or with a web identity', async () => {
  const token = await aws.write('token', 'WEB')
  await aws.write(
    'config',
    `[profile keys]\n${keys}\n[profile role]\nrole_arn = ${role}\nsource_profile = keys\n` +
      `[profile web]\nrole_arn = ${role}\nweb_identity_token_file = ${token}`,
  )
  vi.stubEnv('AWS_PROFILE', 'role')
  expect(await signerWith()).toBe('ASSUMED us-east-1')
  vi.stubEnv('AWS_PROFILE', 'web')
  expect(await signerWith()).toBe('WEB us-east-1')
  expect(aws.metadata.requests).toHaveLength(0)
})

async function useSso(): Promise<void> {
  const cache = join('.aws', 'sso', 'cache')
  await mkdir(join(aws.folder, cache), { recursive: true })
  await aws.write(
    join(cache, `${createHash('sha1').update('work').digest('hex')}.json`),
    JSON.stringify({ accessToken: 'login', expiresAt: new Date(Date.now() + 3_600_000) }),
  )
  await aws.write(
    'config',
    '[default]\nsso_session = work\nsso_account_id = 111122223333\nsso_role_name = goethe\n' +
      `[sso-session work]\nsso_region = eu-west-1\nsso_start_url = ${aws.issuer.endpoint}`,
  )
}

test('a profile uses the login of SSO', async () => {
  await useSso()
  expect(await signerWith()).toBe('SSO us-east-1')
  expect(aws.metadata.requests).toHaveLength(0)
})

test.each([
  ['cuts the connection', undefined, 'GOETHE_UNAVAILABLE'],
  ['is busy', 503, 'GOETHE_UNAVAILABLE'],
  ['refuses the login', 401, 'GOETHE_UNAUTHENTICATED'],
])('a portal of SSO that %s (%s) is %s', async (_, status, code) => {
  await useSso()
  const portal = await loopbackServer(({ socket }, response) =>
    status === undefined ? socket.destroy() : response.writeHead(status).end('{}'),
  )
  vi.stubEnv('AWS_ENDPOINT_URL', portal.endpoint)
  await expect(signerWith()).rejects.toMatchObject({ code })
  expect(portal.requests).not.toEqual([])
})

test('an answer of a source that stops in the middle is given up', async () => {
  const deadline = new AbortController()
  const timeout = vi.spyOn(AbortSignal, 'timeout').mockReturnValue(deadline.signal)
  const onHead = (): void => void setImmediate(() => deadline.abort())
  subscribe('http.client.response.finish', onHead)
  onTestFinished(() => {
    timeout.mockRestore()
    unsubscribe('http.client.response.finish', onHead)
  })
  const { endpoint } = await loopbackServer((_, response) => response.write('{'))
  vi.stubEnv('AWS_CONTAINER_CREDENTIALS_FULL_URI', endpoint)
  await expect(signerWith()).rejects.toThrow('the container gives none')
})

test('a profile runs its credential_process', async () => {
  const printed = { Version: 1, AccessKeyId: 'PROCESS', SecretAccessKey: 'secret' }
  await useProcess(`console.log('${JSON.stringify(printed)}')`)
  expect(await signerWith()).toBe('PROCESS us-east-1')
})

test('an error does not repeat what a credential_process prints', async () => {
  await useProcess("console.error('mephisto'); process.exit(1)")
  const error: unknown = await signerWith().catch((cause: unknown) => cause)
  expect(error).toMatchObject({ code: 'GOETHE_UNAUTHENTICATED' })
  expect(inspect(error)).toMatch(/^(?!.*mephisto).*the profile 'default'/s)
})

test('a credential_process that never ends is given up', async () => {
  const deadline = new AbortController()
  const timeout = vi.spyOn(AbortSignal, 'timeout').mockReturnValue(deadline.signal)
  onTestFinished(() => timeout.mockRestore())
  const silent = await loopbackServer(() => deadline.abort())
  await useProcess(`await fetch('${silent.endpoint}')`)
  await expect(signerWith()).rejects.toThrow("the profile 'default' gives none")
})

test('nobody asks the metadata service without the option', async () => {
  await expect(signerWith()).rejects.toMatchObject({
    code: 'GOETHE_UNAUTHENTICATED',
    message: expect.stringContaining('instanceRole'),
  })
  await aws.write(
    'config',
    `[default]\nrole_arn = ${role}\nsource_profile = base\n` +
      '[profile base]\ncredential_source = Ec2InstanceMetadata',
  )
  await expect(signerWith()).rejects.toThrow("'default' needs the role of the instance")
  expect(aws.metadata.requests).toHaveLength(0)
  expect(await signerWith({ instanceRole: true })).toBe('ASSUMED us-east-1')
})

test('AWS_EC2_METADATA_DISABLED outweighs the option', async () => {
  vi.stubEnv('AWS_EC2_METADATA_DISABLED', 'true')
  await expect(signerWith({ instanceRole: true })).rejects.toThrow('AWS_EC2_METADATA_DISABLED')
  expect(aws.metadata.requests).toHaveLength(0)
})

test('a profile that does not exist is an error, and no reason to take another identity', async () => {
  useContainer()
  vi.stubEnv('AWS_PROFILE', 'typo')
  await expect(signerWith()).rejects.toThrow("'typo', which does not exist")
})

test.each([
  [400, 'InvalidIdentityToken', 'GOETHE_UNAUTHENTICATED'],
  [400, 'IDPCommunicationError', 'GOETHE_UNAVAILABLE'],
  [400, 'Throttling', 'GOETHE_UNAVAILABLE'],
  [503, 'ServiceUnavailable', 'GOETHE_UNAVAILABLE'],
])('%i %s of STS is %s, without the token or another identity', async (status, told, code) => {
  await useWebIdentity('mephisto')
  aws.refusal = { status, code: told }
  const error: unknown = await signerWith({ instanceRole: true }).catch((cause: unknown) => cause)
  expect(error).toMatchObject({ code, message: expect.stringContaining(told) })
  expect(inspect(error)).not.toContain('mephisto')
  expect(aws.metadata.requests).toHaveLength(0)
})

test('a container whose endpoint is not ready counts as an outage', async () => {
  useContainer()
  aws.refusal = { status: 503, code: '' }
  const objects = opened()
  await expect(objects.get('knock')).rejects.toMatchObject({ code: 'GOETHE_UNAVAILABLE' })
  aws.refusal = undefined
  expect(await objects.get('knock')).toBeUndefined()
})

test.each([
  [404, '404 page not found'],
  [403, '<html><body>Forbidden</body></html>'],
  [400, '<ErrorResponse><Error><Code>RequestLimitExceeded</Code></Error></ErrorResponse>'],
])('the answer %i %j from STS is an outage', async (status, body) => {
  await useWebIdentity('WEB')
  const sts = await loopbackServer((_, response) => response.writeHead(status).end(body))
  vi.stubEnv('AWS_ENDPOINT_URL', sts.endpoint)
  await expect(signerWith()).rejects.toMatchObject({ code: 'GOETHE_UNAVAILABLE' })
})
