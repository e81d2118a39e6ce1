import type { ListedObject } from './object-store.js'
import { elementsOf, textOf } from './s3-xml.js'

/** One answer to ListObjectsV2. */
export interface S3Page {
  /** Their names are whole keys. */
  readonly objects: readonly ListedObject[]
  readonly isTruncated: boolean
  /** Asks for the next page. It is empty if the server names none. */
  readonly token: string
}

/** Returns undefined if the text is no listing. */
export function pageOf(xml: string): S3Page | undefined {
  if (!xml.includes('</ListBucketResult>')) return undefined
  return {
    objects: elementsOf(xml, 'Contents').map((one) => ({
      name: textOf(one, 'Key'),
      bytes: Number(textOf(one, 'Size')),
      time: Date.parse(textOf(one, 'LastModified')),
    })),
    isTruncated: textOf(xml, 'IsTruncated') === 'true',
    token: textOf(xml, 'NextContinuationToken'),
  }
}

/** S3 orders keys by their bytes in UTF-8. */
export function follows(key: string, other: string): boolean {
  return Buffer.compare(Buffer.from(key), Buffer.from(other)) > 0
}
