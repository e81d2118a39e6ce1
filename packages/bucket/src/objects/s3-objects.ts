/**
 * The S3 protocol. It sends only the headers that every provider knows, and follows no redirect. Errors have the
 * status and the code of an answer, but never its text, which may repeat a key or a signature.
 */
import { subtle } from 'node:crypto'
import http from 'node:http'
import https from 'node:https'
import { GoetheError } from '@goethe/core'
import aws4 from 'aws4'
import { harmfulSettings } from './harmful-settings.js'
import { type Listing, type ObjectStore, unavailable, unusable } from './object-store.js'

export interface BucketCredentials {
  readonly accessKeyId: string
  readonly secretAccessKey: string
  readonly sessionToken?: string | undefined
  /** When the log must ask for new ones. Default: after five minutes. */
  readonly expiration?: Date | undefined
}

export interface S3Place {
  readonly url: string
  /** With the bucket in its host or its path. */
  readonly base: URL
  /** Empty, or ends with a slash. */
  readonly prefix: string
  readonly region: string
  credentials(): BucketCredentials | Promise<BucketCredentials>
}

interface Answer {
  readonly status: number
  readonly headers: http.IncomingHttpHeaders
  readonly body: Buffer
}

/** A request fails when no byte moves for this long. */
const silenceMs = 20_000
const credentialsMs = 5 * 60_000

export class S3Objects implements ObjectStore {
  readonly url: string
  readonly #place: S3Place
  readonly #transport: typeof http | typeof https
  readonly #agent: http.Agent
  #credentials: { value: Promise<BucketCredentials>; until: number } | undefined
  #isClosed = false

  constructor(place: S3Place) {
    this.url = place.url
    this.#place = place
    this.#transport = place.base.protocol === 'https:' ? https : http
    this.#agent = new this.#transport.Agent({ keepAlive: true })
  }

  async get(name: string): Promise<Buffer | undefined> {
    const answer = await this.#send('GET', this.#path(name))
    if (answer.status === 404 && codeOf(answer) === 'NoSuchKey') return undefined
    return this.#accepted(answer).body
  }

  async create(name: string, bytes: Uint8Array): Promise<boolean> {
    const answer = await this.#send('PUT', this.#path(name), bytes, { 'If-None-Match': '*' })
    if (answer.status === 412) return false
    this.#accepted(answer)
    return true
  }

  async put(name: string, bytes: Uint8Array): Promise<void> {
    this.#accepted(await this.#send('PUT', this.#path(name), bytes))
  }

  async delete(name: string): Promise<void> {
    const answer = await this.#send('DELETE', this.#path(name))
    if (answer.status !== 404 || codeOf(answer) !== 'NoSuchKey') this.#accepted(answer)
  }

  async list(folder: string, after?: string): Promise<Listing> {
    const { prefix } = this.#place
    const start = after === undefined ? '' : `&start-after=${encode(prefix + after)}`
    const path = `/?list-type=2&prefix=${encode(prefix + folder)}${start}`
    const { body, headers } = this.#accepted(await this.#send('GET', path))
    const xml = body.toString()
    if (!xml.includes('</ListBucketResult>')) throw unusable(this.url, 'it does not answer like S3')
    const objects = Array.from(xml.matchAll(/<Contents>(.*?)<\/Contents>/gs), ([, one]) => ({
      name: textOf(one!, 'Key').slice(prefix.length),
      bytes: Number(textOf(one!, 'Size')),
      time: Date.parse(textOf(one!, 'LastModified')),
    }))
    const hasMore = textOf(xml, 'IsTruncated') === 'true'
    if (hasMore && objects.length === 0) throw unavailable(this.url, 'a listing was cut short')
    // Without a date, no object counts as old.
    return { objects, hasMore, now: Date.parse(headers.date ?? '') || 0 }
  }

  async warnings(): Promise<string[]> {
    const warnings: string[] = []
    const unread: string[] = []
    for (const { query, name, isHarmful, harm } of harmfulSettings) {
      const { status, body } = await this.#send('GET', `/?${query}=`)
      if (status === 200 && isHarmful(body.toString(), this.#place.prefix))
        warnings.push(`The bucket ${this.url} has ${name}, ${harm}`)
      else if (status !== 200 && status !== 404) unread.push(name)
    }
    if (unread.length === 0) return warnings
    return [
      ...warnings,
      `The bucket ${this.url} does not tell whether it has ${unread.join(' or ')}`,
    ]
  }

  close(): void {
    this.#isClosed = true
    this.#agent.destroy()
  }

  #path(name: string): string {
    return `/${(this.#place.prefix + name).split('/').map(encode).join('/')}`
  }

  #accepted(answer: Answer): Answer {
    const { status } = answer
    if (status >= 200 && status < 300) return answer
    const code = codeOf(answer)
    const told = `it answers ${status}${code === '' ? '' : ` ${code}`}`
    if (status === 501) throw unusable(this.url, `${told}, so it lacks conditional writes`)
    if (status >= 500 || [408, 409, 429].includes(status) || code === 'RequestTimeout')
      throw unavailable(this.url, told)
    if (code === 'NoSuchBucket') throw unusable(this.url, 'it does not exist; create it first')
    if (code === 'RequestTimeTooSkewed')
      throw unusable(this.url, `${told}; set this machine's clock`)
    if (status === 401 || status === 403 || /Token/.test(code)) {
      this.#credentials = undefined
      throw new GoetheError(
        code === 'AccessDenied' ? 'GOETHE_FORBIDDEN' : 'GOETHE_UNAUTHENTICATED',
        `The bucket ${this.url} refuses the credentials: ${told}. They must be valid, and allow ` +
          'listing, reading, writing and deleting objects',
      )
    }
    throw unusable(this.url, `${told}; check its endpoint and its region`)
  }

  async #send(method: string, path: string, body?: Uint8Array, extra = {}): Promise<Answer> {
    const { base, region } = this.#place
    const hash = await subtle.digest('SHA-256', body ?? new Uint8Array(0))
    const request = {
      service: 's3',
      region,
      method,
      host: base.host,
      path: base.pathname.replace(/\/$/, '') + path,
      headers: {
        ...extra,
        ...(body && { 'Content-Length': body.length }),
        'X-Amz-Content-Sha256': Buffer.from(hash).toString('hex'),
      },
    }
    const signed = aws4.sign(request, await this.#currentCredentials())
    if (this.#isClosed) throw unavailable(this.url, 'the log has closed')
    return new Promise((resolve, reject) => {
      const fail = ({ code }: NodeJS.ErrnoException): void => {
        reject(
          unavailable(this.url, `the request to ${base.origin} failed (${code ?? 'no answer'})`),
        )
      }
      const { path, headers } = signed
      const options = { method, path, headers, agent: this.#agent, timeout: silenceMs }
      const sent = this.#transport.request(base, options, (answer) => {
        // A server that refuses a write may not have read its body, and then drops the connection.
        if (answer.statusCode! >= 300 && body !== undefined) sent.shouldKeepAlive = false
        const chunks: Buffer[] = []
        answer.on('data', (chunk: Buffer) => chunks.push(chunk))
        answer.on('error', fail)
        answer.on('end', () => {
          resolve({
            status: answer.statusCode!,
            headers: answer.headers,
            body: Buffer.concat(chunks),
          })
        })
      })
      sent.on('timeout', () => sent.destroy(new Error('timeout')))
      sent.on('error', fail)
      sent.end(body)
    })
  }

  async #currentCredentials(): Promise<aws4.Credentials> {
    if (this.#credentials === undefined || Date.now() >= this.#credentials.until) {
      const value = Promise.resolve().then(() => this.#place.credentials())
      this.#credentials = { value, until: Date.now() + credentialsMs }
    }
    const kept = this.#credentials
    // The error of the function may have a secret.
    const found = await kept.value.catch(() => undefined)
    const { accessKeyId, secretAccessKey, sessionToken, expiration } = found ?? {}
    if (!isPrintable(accessKeyId) || !secretAccessKey || !isPrintable(sessionToken || '-')) {
      this.#credentials = undefined
      throw new GoetheError(
        'GOETHE_UNAUTHENTICATED',
        `The bucket ${this.url} has no valid credentials: set AWS_ACCESS_KEY_ID and ` +
          'AWS_SECRET_ACCESS_KEY, or check what the option `credentials` returns',
      )
    }
    if (expiration !== undefined) kept.until = Math.min(kept.until, Number(expiration) - 60_000)
    return { accessKeyId, secretAccessKey, ...(sessionToken && { sessionToken }) }
  }
}

function isPrintable(text: unknown): text is string {
  return typeof text === 'string' && /^[!-~]+$/.test(text)
}

function encode(text: string): string {
  const escape = (sign: string): string => `%${sign.charCodeAt(0).toString(16).toUpperCase()}`
  return encodeURIComponent(text).replaceAll(/[!'()*]/g, escape)
}

function codeOf({ body }: Answer): string {
  return /<Code>([A-Z][a-z][A-Za-z]{1,60})<\/Code>/.exec(body.toString())?.[1] ?? ''
}

/** Prefixes and our names have no sign that XML escapes. */
function textOf(xml: string, element: string): string {
  return new RegExp(`<${element}>([^<]*)</${element}>`).exec(xml)?.[1] ?? ''
}
