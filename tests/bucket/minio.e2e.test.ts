import { execFile } from 'node:child_process'
import { readFile } from 'node:fs/promises'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { promisify } from 'node:util'
import { openLog } from 'goethe'
import { describe, expect, test } from 'vitest'
import { objectsAt } from '../../packages/bucket/src/objects/objects-at.js'
import { startMinio } from '../../packages/bucket/tests-support/minio.js'
import { tempFolder } from '../../packages/core/tests-support/temp-folder.js'
import { condaProgram } from '../../scripts/programs/conda-programs.ts'

const program = condaProgram('minio')

describe.skipIf(program === undefined)('on a real MinIO (CI installs it)', () => {
  test('a log ships, purges and restores, and names what is wrong with its settings', async () => {
    await using folder = await tempFolder()
    const path = (name: string): string => join(folder.path, name)
    await using minio = await startMinio(program!, path('minio'))
    const bucket = minio.place('company/orders')
    const log = await openLog(path('one'), { bucket })
    await log.append('orders', 'Faust')
    await log.bucket.purge()
    await log.append('orders', 'Egmont')
    await log.bucket.flush()
    await log.close()
    await using restored = await openLog(path('two'), { bucket })
    const events = await restored.read('orders').toArray()
    expect(events.map((event) => event.text())).toEqual(['Faust', 'Egmont'])
    await restored.bucket.flush()

    // The manual's first command.
    const page = await readFile(new URL('../../docs/4-deploy/s3.md', import.meta.url), 'utf8')
    const command = /^goethe (.*)/m.exec(page)![1]!.replace('s3://company/orders', bucket.url)
    const main = fileURLToPath(new URL('../../bundle/dist/main.js', import.meta.url))
    const env = {
      HOME: folder.path,
      AWS_EC2_METADATA_DISABLED: 'true',
      AWS_ENDPOINT_URL: bucket.endpoint,
      AWS_REGION: bucket.region,
      AWS_ACCESS_KEY_ID: bucket.credentials.accessKeyId,
      AWS_SECRET_ACCESS_KEY: bucket.credentials.secretAccessKey,
    }
    const doctor = await promisify(execFile)(process.execPath, [main, ...command.split(' ')], {
      env,
    })
    expect(doctor.stdout).toContain('"what":"bucket","state":"good"')

    const opening = (wrong: object) => openLog(path('three'), { bucket: { ...bucket, ...wrong } })
    const credentials = { ...bucket.credentials, secretAccessKey: 'mephisto' }
    await expect(opening({ credentials })).rejects.toMatchObject({ code: 'GOETHE_UNAUTHENTICATED' })
    await expect(opening({ url: 's3://missing/orders' })).rejects.toThrow('does not exist')
    await expect(opening({ url: 's3://goethe/company' })).rejects.toThrow('other objects')
  })

  test('a listing goes on after foreign keys with signs that XML and addresses escape', async () => {
    await using folder = await tempFolder()
    await using minio = await startMinio(program!, folder.path)
    const objects = objectsAt(minio.place('orders'))
    const names = ['a & <b>', "c+d='e'", 'f%20😀', 'g']
    for (const name of names) await objects.put(name, Uint8Array.of(1))
    for (const [at, name] of names.entries()) {
      const listing = await objects.list('', name)
      expect(listing.objects.map((one) => one.name)).toEqual(names.slice(at + 1))
    }
    objects.close!()
  })
})
