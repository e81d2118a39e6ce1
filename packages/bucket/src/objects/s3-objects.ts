/** The S3 protocol. It sends only the headers that every provider knows, and follows no redirect. */
import { subtle } from 'node:crypto'
import type { Clock } from '@goethe/core'
import aws4 from 'aws4'
import { harmfulSettings } from './harmful-settings.js'
import {
  type ListedVersion,
  type Listing,
  type ObjectStore,
  type VersionListing,
  type VersionStore,
  unavailable,
} from './object-store.js'
import { type Answer, type Request, S3Connections } from './s3-connections.js'
import { type CredentialsSource, RenewedCredentials } from './s3-credentials.js'
import { follows, pageOf, versionPageOf } from './s3-listing.js'
import { codeOf, errorOf, notLikeS3, refusalOf } from './s3-refusals.js'
import type { S3Server } from './s3-server.js'
import { textOf } from './s3-xml.js'

export interface S3Place {
  readonly url: string
  /** Empty, or ends with a slash. */
  readonly prefix: string
  readonly credentials: CredentialsSource
  /** Is called after `credentials` has answered, because a profile may name the server too. */
  server(): S3Server
}

type Action = 'get' | 'create' | 'put' | 'delete' | 'list'

/** A server that lacks a setting may answer with 500 or 501. These say that it is busy. */
const busyStatuses = [429, 502, 503, 504]

export class S3Objects implements ObjectStore {
  readonly url: string
  readonly versions: VersionStore = {
    hasVersioning: () => this.#hasVersioning(),
    list: (folder, next) => this.#listVersions(folder, next),
    delete: (version) => this.#deleteVersion(version),
  }
  readonly #place: S3Place
  readonly #connections: S3Connections
  readonly #credentials: RenewedCredentials
  /**
   * The actions that have succeeded. If the server refuses one of them later, that may be an outage, and not a wrong
   * setup.
   */
  readonly #worked = new Set<Action>()
  /** A delete marker reveals versioning even to credentials that may not read the setting. */
  #hasLeftMarker = false
  #isClosed = false

  /** The clock measures the network and the life of credentials, so it is not that of the log. */
  constructor(place: S3Place, clock: Clock) {
    this.url = place.url
    this.#place = place
    this.#connections = new S3Connections(clock)
    this.#credentials = new RenewedCredentials(place.url, place.credentials, clock)
  }

  async get(name: string, signal?: AbortSignal): Promise<Buffer | undefined> {
    const answer = await this.#send('GET', this.#path(name), { signal })
    return this.#isMissing('get', answer) ? undefined : this.#accepted('get', answer).body
  }

  async create(name: string, bytes: Uint8Array): Promise<boolean> {
    const answer = await this.#send('PUT', this.#path(name), {
      body: bytes,
      headers: { 'If-None-Match': '*' },
    })
    // The precondition has failed, so the object exists already.
    if (answer.status === 412) return false
    this.#accepted('create', answer)
    return true
  }

  async put(name: string, bytes: Uint8Array, signal?: AbortSignal): Promise<void> {
    this.#accepted('put', await this.#send('PUT', this.#path(name), { body: bytes, signal }))
  }

  async delete(name: string): Promise<void> {
    const answer = await this.#send('DELETE', this.#path(name))
    if (!this.#isMissing('delete', answer)) this.#accepted('delete', answer)
    this.#hasLeftMarker ||= answer.headers['x-amz-delete-marker'] === 'true'
  }

  /** A server may send empty pages, as where it passes many deleted objects. Only their tokens lead further. */
  async list(folder: string, after?: string): Promise<Listing> {
    const { prefix } = this.#place
    const tokens = new Set<string>()
    let start = after === undefined ? '' : `&start-after=${encode(prefix + after)}`
    for (;;) {
      const path = `/?list-type=2&prefix=${encode(prefix + folder)}${start}`
      const { body, headers } = this.#accepted('list', await this.#send('GET', path))
      const page = pageOf(body.toString())
      if (page === undefined) throw unavailable(this.url, notLikeS3)
      const objects = page.objects
        .filter(({ name }) => name.startsWith(prefix + folder))
        .filter(({ name }) => after === undefined || follows(name, prefix + after))
        .map(({ name, bytes, time }) => ({ name: name.slice(prefix.length), bytes, time }))
      // Without a date, no object counts as old.
      if (objects.length > 0 || !page.isTruncated)
        return { objects, hasMore: page.isTruncated, now: Date.parse(headers.date ?? '') || 0 }
      if (page.token === '' || tokens.has(page.token))
        throw unavailable(this.url, 'a listing was cut short')
      tokens.add(page.token)
      start = `&continuation-token=${encode(page.token)}`
    }
  }

  async warnings(): Promise<string[]> {
    const warnings: string[] = []
    const unread = (await this.#hasVersioning()) === undefined ? ['versioning'] : []
    const answers = new Map<string, Answer>()
    for (const { query, name, isHarmful, harm } of harmfulSettings) {
      const answer = answers.get(query) ?? (await this.#setting(query))
      answers.set(query, answer)
      const { status, body } = answer
      if (!tellsSetting(answer)) unread.push(name)
      else if (status === 200 && isHarmful(body.toString(), this.#place.prefix))
        warnings.push(`The bucket ${this.url} has ${name}, ${harm}`)
    }
    if (unread.length === 0) return warnings
    return [
      ...warnings,
      `The bucket ${this.url} does not tell whether it has ${unread.join(' or ')}`,
    ]
  }

  close(): void {
    this.#isClosed = true
    this.#credentials.close()
    this.#connections.close()
  }

  async #setting(query: string): Promise<Answer> {
    const answer = await this.#send('GET', `/?${query}=`)
    if (busyStatuses.includes(answer.status)) throw errorOf(this.url, refusalOf(answer), false)
    return answer
  }

  async #hasVersioning(): Promise<boolean | undefined> {
    if (this.#hasLeftMarker) return true
    const answer = await this.#setting('versioning')
    if (!tellsSetting(answer)) return undefined
    return ['Enabled', 'Suspended'].includes(textOf(answer.body.toString(), 'Status'))
  }

  async #listVersions(folder: string, start = ''): Promise<VersionListing | undefined> {
    const { prefix } = this.#place
    const answer = await this.#send('GET', `/?versions=&prefix=${encode(prefix + folder)}${start}`)
    // Servers that have no versions at all refuse in many ways.
    const isFailure = answer.status >= 300 && !busyStatuses.includes(answer.status)
    if (this.#hasLeftMarker ? isRefused(answer) : isFailure) return undefined
    const xml = this.#accepted('list', answer).body.toString()
    // A server without versions may ignore the parameter, and list the objects.
    if (pageOf(xml) !== undefined) return undefined
    const page = versionPageOf(xml)
    if (page === undefined) throw unavailable(this.url, notLikeS3)
    const { isTruncated, nextKey, nextId } = page
    const next = `&key-marker=${encode(nextKey)}${nextId && `&version-id-marker=${encode(nextId)}`}`
    if (isTruncated && (nextKey === '' || next === start))
      throw unavailable(this.url, 'a listing was cut short')
    const versions = page.versions
      .filter(({ name }) => name.startsWith(prefix + folder))
      .map((version) => ({ ...version, name: version.name.slice(prefix.length) }))
    return { versions, next: isTruncated ? next : undefined }
  }

  async #deleteVersion({ name, id }: ListedVersion): Promise<boolean> {
    const answer = await this.#send('DELETE', `${this.#path(name)}?versionId=${encode(id)}`)
    if (answer.status === 404 && ['NoSuchKey', 'NoSuchVersion'].includes(codeOf(answer)))
      return true
    if (isRefused(answer)) return false
    this.#accepted('delete', answer)
    return true
  }

  #path(name: string): string {
    return `/${(this.#place.prefix + name).split('/').map(encode).join('/')}`
  }

  #isMissing(action: Action, answer: Answer): boolean {
    if (answer.status !== 404 || codeOf(answer) !== 'NoSuchKey') return false
    this.#worked.add(action)
    return true
  }

  #accepted(action: Action, answer: Answer): Answer {
    if (answer.status >= 300) throw errorOf(this.url, refusalOf(answer), this.#worked.has(action))
    if (isFromGateway(action, answer)) throw unavailable(this.url, notLikeS3)
    this.#worked.add(action)
    return answer
  }

  /** If the server refuses the credentials, and their source has others, this tries those. */
  async #send(
    method: string,
    path: string,
    { body, headers: extra, signal }: Partial<Request> = {},
  ): Promise<Answer> {
    const hash = await subtle.digest(
      'SHA-256',
      (body ?? new Uint8Array(0)) as Uint8Array<ArrayBuffer>,
    )
    const headers = {
      ...extra,
      ...(body && { 'Content-Length': body.length }),
      'X-Amz-Content-Sha256': Buffer.from(hash).toString('hex'),
    }
    const request = { method, path, headers, body, signal }
    const credentials = await this.#credentials.current()
    const answer = await this.#sendSigned(request, credentials)
    const kind = answer.status < 300 ? undefined : refusalOf(answer).kind
    // With 'rights', the server denies a permission. With 'credentials', it does not accept the credentials at all.
    if (kind === 'rights') this.#credentials.doubt(credentials)
    if (kind !== 'credentials') return answer
    const others = await this.#credentials.insteadOf(credentials)
    return others === undefined ? answer : this.#sendSigned(request, others)
  }

  async #sendSigned(request: Request, credentials: aws4.Credentials): Promise<Answer> {
    if (this.#isClosed) throw unavailable(this.url, 'the log has closed')
    const { method, body, signal } = request
    const { base, region, authorities } = this.#place.server()
    const { path, headers } = aws4.sign(
      {
        service: 's3',
        region,
        method,
        host: base.host,
        path: base.pathname.replace(/\/$/, '') + request.path,
        headers: { ...request.headers },
      },
      credentials,
    )
    try {
      return await this.#connections.send(base, {
        method,
        path: path!,
        headers: headers!,
        body,
        signal,
        ca: authorities,
      })
    } catch (error) {
      const { code = 'no answer' } = error as NodeJS.ErrnoException
      throw unavailable(this.url, `the request to ${base.origin} failed (${code})`)
    }
  }
}

/**
 * Some gateways answer every request with 200, and a page or nothing. That must count neither as an object nor as a
 * write or a deletion. So a success needs a sign of S3. A listing has one in its text.
 */
function isFromGateway(action: Action, { status, body, headers }: Answer): boolean {
  if (/^\s*<(!doctype html|html)/i.test(body.subarray(0, 100).toString())) return true
  if (action === 'list' || (action === 'delete' && status === 204)) return false
  // Web frameworks add a weak ETag to any answer, and S3 never does.
  return (headers.etag ?? 'W/').startsWith('W/') && headers['x-amz-request-id'] === undefined
}

/** True if the credentials lack a permission, an object is locked, or the server lacks the operation. */
function isRefused(answer: Answer): boolean {
  return answer.status >= 300 && ['rights', 'setup'].includes(refusalOf(answer).kind)
}

/** A gateway answers with 200 or 404 too. Only S3 sends the setting, or a code that says that there is none. */
function tellsSetting(answer: Answer): boolean {
  if (answer.status === 404) return !['', 'NoSuchBucket'].includes(codeOf(answer))
  const setting = /<\w*(Versioning|ObjectLock|Lifecycle)\w*[\s/>]/
  return answer.status === 200 && setting.test(answer.body.toString())
}

function encode(text: string): string {
  const escape = (sign: string): string => `%${sign.charCodeAt(0).toString(16).toUpperCase()}`
  return encodeURIComponent(text).replaceAll(/[!'()*]/g, escape)
}
