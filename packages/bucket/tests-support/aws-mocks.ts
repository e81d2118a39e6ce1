/** Stands in for S3, STS, SSO, the endpoint of a container and the metadata service, all on 127.0.0.1. */
import { mkdtemp, rm, writeFile } from 'node:fs/promises'
import type { IncomingMessage } from 'node:http'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { text } from 'node:stream/consumers'
import { onTestFinished, vi } from 'vitest'
import { type LoopbackServer, loopbackServer } from './loopback-server.js'

export interface AwsMocks {
  readonly folder: string
  /** Has an empty bucket. */
  readonly s3: LoopbackServer
  readonly metadata: LoopbackServer
  /** STS, SSO and the endpoint of a container. STS names each key after the token or the role in the request. */
  readonly issuer: LoopbackServer
  /** S3 answers requests with these keys with ExpiredToken. */
  readonly expired: Set<string>
  /** While this is set, the issuer answers with it. */
  refusal: { status: number; code: string } | undefined
  /** The key and the region of the last request to S3. */
  signer(): string
  /** Writes a file into the folder, and resolves with its path. `config` has the profiles. */
  write(name: string, content: string): Promise<string>
}

/**
 * Replaces the AWS variables of this process for one test, so that no request leaves the machine.
 * With a certificate, S3 and the issuer speak HTTPS.
 */
export async function awsMocks(certificate?: { cert: string; key: string }): Promise<AwsMocks> {
  const folder = await mkdtemp(join(tmpdir(), 'goethe-aws-'))
  onTestFinished(async () => {
    vi.unstubAllEnvs()
    await rm(folder, { recursive: true, force: true })
  })
  const s3 = await loopbackServer((request, response) => {
    if (mocks.expired.has(signerOf(request).split(' ')[0]!))
      return response.writeHead(400).end('<Error><Code>ExpiredToken</Code></Error>')
    if (request.url!.includes('list-type'))
      return response.end('<ListBucketResult></ListBucketResult>')
    return response.writeHead(404).end('<Error><Code>NoSuchKey</Code></Error>')
  }, certificate)
  const metadata = await loopbackServer(({ url }, response) =>
    response.end(url!.endsWith('/role') ? JSON.stringify(issued('INSTANCE')) : 'role'),
  )
  const issuer = await loopbackServer(async (request, response) => {
    const form = new URLSearchParams(await text(request))
    if (mocks.refusal === undefined) return response.end(answerOfIssuer(request, form))
    const error = `<Code>${mocks.refusal.code}</Code><Message>${form.get('WebIdentityToken')}</Message>`
    response.writeHead(mocks.refusal.status)
    return response.end(`<ErrorResponse><Error>${error}</Error></ErrorResponse>`)
  }, certificate)
  for (const name of Object.keys(process.env))
    if (/^AWS_|_proxy$/i.test(name)) vi.stubEnv(name, undefined)
  const variables = {
    HOME: folder,
    AWS_CONFIG_FILE: join(folder, 'config'),
    AWS_SHARED_CREDENTIALS_FILE: join(folder, 'credentials'),
    AWS_EC2_METADATA_SERVICE_ENDPOINT: metadata.endpoint,
    AWS_ENDPOINT_URL: issuer.endpoint,
    AWS_ENDPOINT_URL_S3: s3.endpoint,
    AWS_MAX_ATTEMPTS: '1',
    // This has the SDK ask the metadata service wherever it can.
    AWS_DEFAULTS_MODE: 'auto',
  }
  for (const [name, value] of Object.entries(variables)) vi.stubEnv(name, value)
  const mocks: AwsMocks = {
    folder,
    s3,
    metadata,
    issuer,
    expired: new Set(),
    refusal: undefined,
    signer: () => signerOf(s3.requests.at(-1)!),
    async write(name, content) {
      await writeFile(join(folder, name), content)
      return join(folder, name)
    },
  }
  return mocks
}

function signerOf({ headers }: IncomingMessage): string {
  const [, key, region] = /Credential=(\w+)\/\d+\/([\w-]+)/.exec(headers.authorization!)!
  return `${key} ${region}`
}

function issued(key: string): Record<string, string> {
  const Expiration = new Date(Date.now() + 3_600_000).toISOString()
  return { AccessKeyId: key, SecretAccessKey: 'secret', Token: 'session', Expiration }
}

function answerOfIssuer(request: IncomingMessage, form: URLSearchParams): string {
  if (request.url === '/container') return JSON.stringify(issued('CONTAINER'))
  if (request.url!.startsWith('/federation/')) {
    const keys = { accessKeyId: 'SSO', secretAccessKey: 'secret', sessionToken: 'session' }
    return JSON.stringify({ roleCredentials: { expiration: Date.now() + 3_600_000, ...keys } })
  }
  const action = form.get('Action')
  const key = form.get('WebIdentityToken') ?? form.get('RoleArn')!.split('/')[1]!
  const fields = Object.entries({ SessionToken: 'session', ...issued(key) })
  const xml = fields.map(([name, value]) => `<${name}>${value}</${name}>`).join('')
  return `<${action}Response><${action}Result><Credentials>${xml}</Credentials></${action}Result></${action}Response>`
}
