import { names } from '../format/names.js'
import type { Bucket } from '../objects/bucket.js'
import { unusable } from '../objects/object-store.js'

const racers = 8

/** Rejects unless exactly one of several writers creates an object. Some servers fail only in a race. */
export async function probe(bucket: Bucket, races: number): Promise<void> {
  for (let race = 0; race < races; race++) {
    const name = names.scratch()
    const results = await Promise.all(
      Array.from({ length: racers }, (_, racer) => bucket.create(name, Uint8Array.of(racer))),
    )
    await bucket.delete([name])
    if (results.filter(Boolean).length === 1) continue
    throw unusable(
      bucket.url,
      'its server ignores the condition If-None-Match, so two writers could overwrite each other',
    )
  }
}
