/** Buckets with versioning, in which a deletion leaves an old version behind. */
import { join } from 'node:path'
import type { GoetheError } from '@goethe/core'
import { expect, onTestFinished, test } from 'vitest'
import { tempFolder } from '../../core/tests-support/temp-folder.js'
import { type Permission, VersionedS3 } from '../tests-support/versioned-s3.js'
import { textsOf } from '../tests-support/world.js'
import { names } from './format/names.js'
import { bucketWarnings } from './inspect.js'
import { type BucketLog, openBucketLog } from './open-bucket-log.js'
import type { BucketOptions } from './options.js'
import { withBucket } from './with-bucket.js'
import { deleteOldVersions } from './writing/old-versions.js'

const everything: Permission[] = [
  'GetBucketVersioning',
  'ListBucketVersions',
  'DeleteObjectVersion',
]
const weekMs = 7 * 24 * 3_600_000

interface Setup {
  readonly s3: VersionedS3
  readonly bucket: BucketOptions
  /** The errors that the logs have emitted. */
  readonly errors: GoetheError[]
  open(name?: string): Promise<BucketLog>
  /** Runs a writer after the history has passed. It sweeps the bucket before it closes. */
  sweepLater(): Promise<void>
}

/** Returns a bucket with a closed log, in which Gretchen's event is redacted and Faust's is not. */
async function redactedLog(versioning: VersionedS3['versioning']): Promise<Setup> {
  const folder = await tempFolder()
  onTestFinished(() => folder[Symbol.asyncDispose]())
  let aheadMs = 0
  const s3 = new VersionedS3(() => Date.now() + aheadMs)
  s3.versioning = versioning
  const bucket = await s3.listen()
  const errors: GoetheError[] = []
  const open = async (name = 'one'): Promise<BucketLog> => {
    const log = await openBucketLog(join(folder.path, name), { bucket })
    log.on('error', (error) => errors.push(error as GoetheError))
    return log
  }
  const sweepLater = async (): Promise<void> => {
    aheadMs += 2 * weekMs
    await (await open()).close()
  }
  await using log = await open()
  await log.append('people', { payload: 'Gretchen', tags: ['person:1'] })
  await log.append('people', 'Faust')
  await log.bucket.flush()
  await log.redact('people', { match: { tags: ['person:1'] }, reason: 'asked' })
  return { s3, bucket, errors, open, sweepLater }
}

/** Leaves out the objects that never have events. */
function hiddenData(s3: VersionedS3): string[] {
  return s3.hidden().filter((key) => !/scratch|knock/.test(key))
}

test.each([
  ['Enabled', []],
  ['Suspended', []],
  ['Enabled', ['GetBucketVersioning']],
] as const)(
  'a purge deletes old versions, with versioning %s and without %j',
  async (now, denied) => {
    const { s3, bucket, open } = await redactedLog('Enabled')
    Object.assign(s3, { versioning: now, denied })
    const log = await open()
    await log.bucket.purge()
    expect(hiddenData(s3)).toEqual([])
    expect(s3.versions.filter(({ body }) => body === undefined)).toEqual([])
    expect(s3.revived).toEqual([])
    await log.close()
    await using restored = await open('two')
    expect(await textsOf(restored)).toContain('Faust')
    s3.denied = []
    expect(await bucketWarnings(bucket)).toEqual([])
  },
)

test.each([
  [['ListBucketVersions'], 's3:ListBucketVersions'],
  [['DeleteObjectVersion'], 's3:DeleteObjectVersion'],
  [everything, 's3:ListBucketVersions'],
] as const)(
  'a purge without %j rejects, and succeeds once it is allowed',
  async (denied, advice) => {
    const { s3, open } = await redactedLog('Enabled')
    s3.denied = denied
    await using log = await open()
    await expect(log.bucket.purge()).rejects.toMatchObject({
      code: 'GOETHE_FORBIDDEN',
      message: expect.stringContaining(advice),
    })
    expect(hiddenData(s3)).not.toEqual([])
    expect(s3.revived).toEqual([])
    await log.append('people', 'Egmont')
    await log.bucket.flush()
    expect(log.bucket.status().error).toBeUndefined()
    s3.denied = []
    await log.bucket.purge()
    expect(hiddenData(s3)).toEqual([])
  },
)

test('a bucket without versioning needs no permission for versions', async () => {
  const { s3, errors, open, sweepLater } = await redactedLog(undefined)
  s3.denied = everything
  await sweepLater()
  await sweepLater()
  await using log = await open()
  await expect(log.bucket.purge()).resolves.toBeUndefined()
  expect(errors).toEqual([])
})

test('a sweep reports old versions that it may not delete, and a later one deletes them', async () => {
  const { s3, errors, open, sweepLater } = await redactedLog('Enabled')
  s3.denied = everything
  await sweepLater()
  await sweepLater()
  expect(errors.at(-1)).toMatchObject({ code: 'GOETHE_FORBIDDEN' })
  expect(hiddenData(s3)).not.toEqual([])
  s3.denied = []
  await (await open()).close()
  expect(hiddenData(s3)).toEqual([])
})

test('a sweep deletes the old versions of what it collects', async () => {
  const { s3, errors, sweepLater } = await redactedLog('Enabled')
  const early = s3.versions.filter(({ key }) => key.includes('checkpoints/'))
  await sweepLater()
  await sweepLater()
  expect(s3.versions).not.toContain(early[0]!)
  expect(hiddenData(s3)).toEqual([])
  expect(errors).toEqual([])
})

test('foreign objects and later ones keep their versions, and a limit leaves the rest for later', async () => {
  const s3 = new VersionedS3(Date.now)
  s3.versioning = 'Enabled'
  const bucket = await s3.listen()
  const kept = ['chain/0-notes', names.link(9), 'scratch/notes'].map((name) => `orders/${name}`)
  const collected = [2, 2, 2, 3, 4, 5, 6].map((number) => `orders/${names.link(number)}`)
  for (const key of [...kept, ...collected]) {
    s3.write(key, Buffer.from('a'))
    s3.write(key)
  }
  await withBucket(bucket, {}, (opened) => deleteOldVersions(opened, 9, 1))
  expect(s3.hidden()).toContain(collected.at(-1))
  await withBucket(bucket, {}, (opened) => deleteOldVersions(opened, 9))
  expect(s3.hidden().sort()).toEqual(kept)
  expect(s3.revived).toEqual([])
})

test.each(['Enabled', 'Suspended'] as const)(
  'with versioning %s, the warnings name old versions, or that they cannot be listed',
  async (now) => {
    const { s3, bucket } = await redactedLog('Enabled')
    s3.write(`orders/${names.link(2)}`)
    s3.versioning = now
    expect(await bucketWarnings(bucket)).toEqual([expect.stringContaining('has old versions')])
    s3.denied = ['ListBucketVersions']
    expect(await bucketWarnings(bucket)).toEqual([expect.stringContaining('refuses to list')])
  },
)
