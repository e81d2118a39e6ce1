/** What a media type says about data. */

/** The media type of a payload that is a whole CloudEvent in JSON, not only its data. */
export const cloudEventType = 'application/cloudevents+json'

/** True for `application/json`, `text/json`, `application/geo+json` and the like. */
export function isJsonType(mediaType: string): boolean {
  return /^[^/;]+\/(?:[^;]+\+)?json\s*(?:;|$)/i.test(mediaType)
}

/** True for types whose data is text, unless they name another encoding than UTF-8. */
export function isTextType(mediaType: string): boolean {
  if (!/^(?:text\/|[^/;]+\/(?:[^;]+\+)?(?:xml|yaml)\s*(?:;|$))/i.test(mediaType)) return false
  const [, charset = 'utf-8'] = /;\s*charset\s*=\s*"?([^";\s]+)/i.exec(mediaType) ?? []
  return /^(?:utf-?8|us-ascii)$/i.test(charset)
}

/** True if a header can have the text as a content type. */
export function isMediaType(text: string): boolean {
  return /^[\w.+*-]+\/[\w.+*-]+\s*(?:;[\x20-\x7e]*)?$/.test(text)
}
