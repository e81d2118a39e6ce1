/** A server on 127.0.0.1 that keeps the versions of objects as S3 does. */
import type { IncomingMessage } from 'node:http'
import { buffer } from 'node:stream/consumers'
import type { BucketOptions } from '../src/options.js'
import { loopbackServer } from './loopback-server.js'

/** A version without a body is a delete marker. */
interface Version {
  readonly key: string
  readonly id: string
  readonly body: Buffer | undefined
  readonly time: string
}

type Response = readonly [status: number, body?: string | Buffer, headers?: Record<string, string>]
export type Permission = 'GetBucketVersioning' | 'ListBucketVersions' | 'DeleteObjectVersion'

/** Short pages separate the versions of one object. */
const pageVersions = 3

export class VersionedS3 {
  versioning: 'Enabled' | 'Suspended' | undefined
  denied: readonly Permission[] = []
  /** The newest comes first. */
  versions: Version[] = []
  /** The keys whose old version became current, because its marker was deleted first. */
  readonly revived: string[] = []
  readonly #now: () => number
  #count = 0

  constructor(now: () => number) {
    this.#now = now
  }

  /** Resolves with the options for the prefix `orders`. The server ends with the test. */
  async listen(): Promise<BucketOptions> {
    const { endpoint } = await loopbackServer(async (request, response) => {
      const sent = await buffer(request).catch(() => undefined)
      if (sent === undefined) return
      const [status, body, headers] = this.#respond(request, sent)
      const date = new Date(this.#now()).toUTCString()
      response.writeHead(status, { 'x-amz-request-id': '1', date, ...headers }).end(body)
    })
    const credentials = { accessKeyId: 'AKIAFAUST', secretAccessKey: 'mephisto' }
    return { url: 's3://company/orders', endpoint, credentials }
  }

  /** The keys of the versions that have content and are not current. */
  hidden(): string[] {
    return this.versions.filter((one) => one.body && !this.#isLatest(one)).map(({ key }) => key)
  }

  /** Adds a version, or without a body a delete marker. */
  write(key: string, body?: Buffer): void {
    const id = this.versioning === 'Enabled' ? `v+${++this.#count}` : 'null'
    this.#remove(key, id)
    if (body === undefined && this.versioning === undefined) return
    this.versions.unshift({ key, id, body, time: new Date(this.#now()).toISOString() })
  }

  #respond({ method, url, headers }: IncomingMessage, body: Buffer): Response {
    const { pathname, searchParams: query } = new URL(url!, 'http://127.0.0.1')
    const key = decodeURIComponent(pathname).slice('/company/'.length)
    if (query.has('versioning')) {
      if (this.denied.includes('GetBucketVersioning')) return refusal(403, 'AccessDenied')
      const status = this.versioning ? `<Status>${this.versioning}</Status>` : ''
      return [200, `<VersioningConfiguration>${status}</VersioningConfiguration>`]
    }
    if (query.has('versions')) return this.#listVersions(query)
    if (query.has('list-type')) return this.#listObjects(query)
    if (key === '') return refusal(404, 'NoSuchConfiguration')
    if (query.has('versionId')) return this.#deleteVersion(key, query.get('versionId')!)
    const current = this.#latest(key)?.body
    if (method === 'GET') return current ? [200, current] : refusal(404, 'NoSuchKey')
    if (current && headers['if-none-match']) return refusal(412, 'PreconditionFailed')
    this.write(key, method === 'PUT' ? body : undefined)
    if (method === 'PUT') return [200]
    return [204, '', this.versioning ? { 'x-amz-delete-marker': 'true' } : {}]
  }

  #deleteVersion(key: string, id: string): Response {
    if (this.denied.includes('DeleteObjectVersion')) return refusal(403, 'AccessDenied')
    const wasDeleted = this.#latest(key)?.body === undefined
    this.#remove(key, id)
    if (wasDeleted && this.#latest(key)?.body) this.revived.push(key)
    return [204]
  }

  #listObjects(query: URLSearchParams): Response {
    const contents = this.#below(query)
      .filter((one) => one.body && this.#isLatest(one))
      .filter(({ key }) => key > (query.get('start-after') ?? ''))
      .map(({ key, body, time }) => xml({ Key: key, Size: body!.length, LastModified: time }))
      .map((fields) => xml({ Contents: fields }))
    return [200, xml({ ListBucketResult: contents.join('') })]
  }

  #listVersions(query: URLSearchParams): Response {
    if (this.denied.includes('ListBucketVersions')) return refusal(403, 'AccessDenied')
    const all = this.#below(query)
    const start =
      all.findIndex(
        ({ key, id }) => key === query.get('key-marker') && id === query.get('version-id-marker'),
      ) + 1
    if (start === 0 && query.has('key-marker')) return refusal(400, 'InvalidArgument')
    const page = all.slice(start, start + pageVersions)
    const entries = page.map((one) => {
      const fields = xml({ Key: one.key, VersionId: one.id, IsLatest: this.#isLatest(one) })
      return xml({ [one.body ? 'Version' : 'DeleteMarker']: fields })
    })
    const last = start + page.length < all.length ? page.at(-1) : undefined
    const next = last && {
      IsTruncated: true,
      NextKeyMarker: last.key,
      NextVersionIdMarker: last.id,
    }
    return [200, xml({ ListVersionsResult: xml(next ?? {}) + entries.join('') })]
  }

  #below(query: URLSearchParams): Version[] {
    return this.versions
      .filter(({ key }) => key.startsWith(query.get('prefix')!))
      .sort((one, other) => Number(one.key > other.key) - Number(one.key < other.key))
  }

  #latest(key: string): Version | undefined {
    return this.versions.find((one) => one.key === key)
  }

  #isLatest(version: Version): boolean {
    return this.#latest(version.key) === version
  }

  #remove(key: string, id: string): void {
    this.versions = this.versions.filter((one) => one.key !== key || one.id !== id)
  }
}

function refusal(status: number, code: string): Response {
  return [status, xml({ Error: xml({ Code: code }) })]
}

function xml(elements: Record<string, string | number | boolean>): string {
  return Object.entries(elements)
    .map(([name, content]) => `<${name}>${content}</${name}>`)
    .join('')
}
