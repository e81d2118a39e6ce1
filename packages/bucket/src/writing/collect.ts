/** Deletes what no restore needs. Garbage stays garbage, so this is harmless also after another writer took over. */
import { getCheckpoint } from '../format/link.js'
import { names, numberIn } from '../format/names.js'
import type { Bucket } from '../objects/bucket.js'
import type { ListedObject } from '../objects/object-store.js'
import { partsOf } from '../reading/checkpoints.js'

/** Deletes all that precedes the checkpoint `base`, except claims. It first verifies that checkpoint. */
export async function collect(bucket: Bucket, base: ListedObject): Promise<void> {
  const first = numberIn(base.name)
  const claims = new Set([1, ...(await bucket.list('claims/')).map(({ name }) => numberIn(name))])
  let isVerified = false
  // Checkpoints go first, so that none lacks its parts or links.
  for (const folder of ['checkpoints/', 'parts/', 'rolls/', 'chain/']) {
    for await (const objects of bucket.pages(folder)) {
      const garbage = objects
        .map(({ name }) => name)
        .filter(
          (name) => numberIn(name) < first && !(folder === 'chain/' && claims.has(numberIn(name))),
        )
      if (garbage.length > 0 && !isVerified) {
        await verify(bucket, first)
        isVerified = true
      }
      await bucket.delete(garbage)
      if (objects.some(({ name }) => numberIn(name) >= first)) break
    }
  }
  const leftovers = (await bucket.list('scratch/')).filter(({ time }) => time < base.time)
  await bucket.delete(leftovers.map(({ name }) => name))
}

async function verify(bucket: Bucket, number: number): Promise<void> {
  const checkpoint = await getCheckpoint(bucket, number)
  if (checkpoint === undefined) throw bucket.damage(names.checkpoint(number), 'is missing')
  for await (const _ of partsOf(bucket, checkpoint));
}
