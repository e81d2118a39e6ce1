import type { FastifyRequest } from 'fastify'

/** The content type of a request. */
interface ContentType {
  /** In lower case and without parameters; empty if the request has no content type. */
  readonly type: string
  readonly charset: string | undefined
}

export function contentTypeOf({ headers }: Pick<FastifyRequest, 'headers'>): ContentType {
  const [type = '', ...parameters] = (headers['content-type'] ?? '').split(';')
  const charset = parameters
    .map((parameter) => /^\s*charset\s*=\s*"?([^"\s]+)"?\s*$/i.exec(parameter)?.[1])
    .find((found) => found !== undefined)
  return { type: type.trim().toLowerCase(), charset: charset?.toLowerCase() }
}

/** True for types whose bodies the server stores in UTF-8. */
export function isStoredAsUtf8(type: string): boolean {
  return type === 'application/json' || type.endsWith('+json')
}
