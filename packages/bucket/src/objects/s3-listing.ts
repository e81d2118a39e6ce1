import type { ListedObject, ListedVersion } from './object-store.js'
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

/** One response to ListObjectVersions. */
export interface S3VersionPage {
  /** In the order of their names, which are whole keys. */
  readonly versions: readonly ListedVersion[]
  readonly isTruncated: boolean
  /** These two ask for the next page. */
  readonly nextKey: string
  readonly nextId: string
}

/** Returns undefined if the text is no listing of versions. */
export function versionPageOf(xml: string): S3VersionPage | undefined {
  if (!xml.includes('</ListVersionsResult>')) return undefined
  const versionOf = (one: string, kind: ListedVersion['kind']): ListedVersion => ({
    name: textOf(one, 'Key'),
    id: textOf(one, 'VersionId'),
    kind,
  })
  const versions = [
    ...elementsOf(xml, 'Version').map((one) =>
      versionOf(one, textOf(one, 'IsLatest') === 'false' ? 'old' : 'current'),
    ),
    ...elementsOf(xml, 'DeleteMarker').map((one) => versionOf(one, 'marker')),
  ]
  return {
    versions: versions.sort((one, other) => compareKeys(one.name, other.name)),
    isTruncated: textOf(xml, 'IsTruncated') === 'true',
    nextKey: textOf(xml, 'NextKeyMarker'),
    nextId: textOf(xml, 'NextVersionIdMarker'),
  }
}

export function follows(key: string, other: string): boolean {
  return compareKeys(key, other) > 0
}

/** S3 orders keys by their bytes in UTF-8. */
function compareKeys(key: string, other: string): number {
  return Buffer.compare(Buffer.from(key), Buffer.from(other))
}
