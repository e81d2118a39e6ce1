import { Changes } from '../format/changes.js'
import { type Checkpoint, type Link, seal } from '../format/link.js'
import { names } from '../format/names.js'
import type { Bucket } from '../objects/bucket.js'
import type { ChainWriter } from './chain-writer.js'
import type { Snapshot } from './source.js'

const uploadsMax = 2

/**
 * Uploads a checkpoint, which is a full copy of the log as of the upload `link`. The entries go into parts of about
 * `partBytes`. The checkpoint counts once its last object, the list of these parts, exists.
 */
export async function writeCheckpoint(
  bucket: Bucket,
  chain: ChainWriter,
  link: Link,
  snapshot: Snapshot<unknown>,
  partBytes: number,
): Promise<void> {
  const parts: string[] = []
  const uploads: Promise<void>[] = []
  let bytes = 0
  const foreign = (name: string): Error => bucket.damage(name, 'has another author')
  const upload = async (changes: Changes): Promise<void> => {
    const index = parts.push('') - 1
    const { body } = await changes.encode()
    const sealed = seal({ index }, body)
    parts[index] = sealed.hash
    bytes += body.length
    const name = names.part(link.number, index)
    if (!(await chain.createCopy(name, sealed.bytes))) throw foreign(name)
  }
  try {
    let changes = new Changes()
    let size = 0
    for await (const entries of snapshot.entries()) {
      for (const [key, value] of entries) {
        changes.set(key, value)
        size += key.length + value.length
      }
      if (size < partBytes) continue
      if (uploads.length >= uploadsMax) await uploads.shift()
      uploads.push(upload(changes))
      uploads.at(-1)!.catch(() => undefined)
      changes = new Changes()
      size = 0
    }
    await Promise.all(changes.isEmpty ? uploads : [...uploads, upload(changes)])
  } catch (error) {
    await Promise.allSettled(uploads)
    // The next collection deletes what this leaves.
    await bucket
      .delete(parts.map((_, index) => names.part(link.number, index)))
      .catch(() => undefined)
    throw error
  }
  const checkpoint: Checkpoint = { link, parts, bytes }
  const name = names.checkpoint(link.number)
  if (!(await bucket.create(name, seal(checkpoint).bytes))) throw foreign(name)
}
