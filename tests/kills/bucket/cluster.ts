/** Three servers with a bucket on a real MinIO change their leader, are killed, and lose all disks. */
import assert from 'node:assert/strict'
import { rename } from 'node:fs/promises'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { checkBucket } from '@goethe/bucket'
import { connect } from '@goethe/client'
import { startMinio } from '../../../packages/bucket/tests-support/minio.js'
import { tempFolder } from '../../../packages/core/tests-support/temp-folder.js'
import { LocalCluster } from '../../cluster/local-cluster.js'

/** Resolves with a summary. Without `namedLeader`, etcd decides who leads. */
export async function loseCluster(program: string, namedLeader?: string): Promise<string> {
  await using folder = await tempFolder()
  await using minio = await startMinio(program, join(folder.path, 'minio'))
  const bucket = minio.place('orders')
  const environment = {
    GOETHE_BUCKET: bucket.url,
    GOETHE_BUCKET_ENDPOINT: bucket.endpoint,
    AWS_ACCESS_KEY_ID: bucket.credentials.accessKeyId,
    AWS_SECRET_ACCESS_KEY: bucket.credentials.secretAccessKey,
    AWS_SESSION_TOKEN: '',
  }
  await using cluster = await LocalCluster.start({
    ...(namedLeader && { namedLeader }),
    environment,
  })
  const texts: string[] = []
  const append = async (count: number): Promise<void> => {
    await using log = connect([...cluster.addresses])
    for (let done = 0; done < count; done++) {
      await log.append('orders', String(texts.length))
      texts.push(String(texts.length))
    }
  }
  const shipped = async (): Promise<void> => {
    await using log = connect((await cluster.leader()).address)
    while ((await log.status()).bucket!.behindBytes > 0) await sleep(100)
  }
  const expectAll = async (): Promise<void> => {
    await cluster.allInSync()
    for (const { address } of cluster.members) {
      await using log = connect(address)
      const events = await log.read('orders', { consistency: 'linearizable' }).toArray()
      const found = events.map((event) => event.text())
      assert.deepEqual(found, texts)
    }
  }

  for (const signal of ['SIGTERM', 'SIGKILL', 'SIGKILL'] as const) {
    await append(30)
    const { name } = await cluster.leader()
    await cluster.end(name, signal)
    if (namedLeader === undefined) await append(30)
    await cluster.run(name)
    await expectAll()
  }
  // A purge waits for the leader's claim, after which its lag counts from the bucket's last link.
  await using leader = connect((await cluster.leader()).address)
  await leader.purgeBucket()
  await append(30)
  await shipped()

  const old = (await cluster.followers())[0]!
  const kept = join(folder.path, 'old-disk')
  for (const { name } of cluster.members) await cluster.end(name, 'SIGKILL')
  await rename(old.data, kept)
  for (const name of cluster.names) if (name !== old.name) await cluster.emptyDisk(name)
  await Promise.all(cluster.names.map((name) => cluster.run(name)))
  await expectAll()
  // More than the journal keeps, so the leader would offer a snapshot to the old disk.
  await append(600)
  await shipped()
  await checkBucket(bucket)

  await cluster.end(old.name, 'SIGTERM')
  await cluster.emptyDisk(old.name)
  await rename(kept, old.data)
  const { server } = await cluster.run(old.name)
  await server.line((line) => /committed here|belongs to the cluster/.test(JSON.stringify(line)))
  await append(1)
  return `${namedLeader ? 'a named leader' : 'etcd'}: all events came back, and an old disk was left alone`
}
