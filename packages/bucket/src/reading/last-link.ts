import { type Link, getLink } from '../format/link.js'
import { names, numberIn } from '../format/names.js'
import type { Bucket } from '../objects/bucket.js'
import { checkpointNumbers } from './checkpoints.js'

/**
 * Finds the newest of the bucket's numbered uploads, the links. The bucket must have one. This is a galloping search,
 * so it lists few pages, however many links there are.
 */
export async function lastLink(bucket: Bucket): Promise<Link> {
  let last = (await checkpointNumbers(bucket)).at(-1) ?? 1
  for (let step = 0; ;) {
    const { objects, hasMore } = await bucket.page('chain/', names.link(last + step))
    const numbers = objects.map(({ name }) => numberIn(name)).filter((number) => number > last)
    if (numbers.length === 0) {
      if (step === 0) break
      step = Math.floor(step / 2)
      continue
    }
    last = numbers.at(-1)!
    if (!hasMore) break
    step = 2 * step + numbers.length
  }
  const loaded = await getLink(bucket, last)
  if (loaded === undefined) throw bucket.damage(names.link(last), 'is missing')
  return loaded.link
}
