/** Begins the turn of a writer. Its claim takes the number of the earlier writer's next link, which stops that one. */
import { randomUUID } from 'node:crypto'
import { GoetheError, isGoetheError } from '@goethe/core'
import { type Link, noBody, seal } from '../format/link.js'
import { names } from '../format/names.js'
import type { Bucket } from '../objects/bucket.js'
import { probe } from '../objects/probe.js'
import type { BucketSettings } from '../options.js'
import type { ChainReader } from '../reading/chain-reader.js'
import { checkpointNumbers } from '../reading/checkpoints.js'
import { ChainWriter } from './chain-writer.js'

/** A newcomer's request to the writer. */
export interface Knock {
  readonly id: string
  /** The token of the writer. */
  readonly to: string
  readonly takeOver: boolean
}

export interface Claimant {
  readonly token: string
  readonly logId: string | undefined
  /** True if the claimant has writes that no link will have. */
  needsCheckpoint(): boolean
  /** True if the writer of the link has certainly stopped, so that no knock is needed. */
  succeeds(link: Link): boolean
  readonly positionOf?: ChainWriter['positionOf']
}

const attemptsMax = 8

/** `reader` has caught up, or the prefix is empty. Rejects with GOETHE_LOCKED if a running writer stays. */
export async function claim(
  settings: BucketSettings,
  reader: ChainReader,
  claimant: Claimant,
): Promise<ChainWriter> {
  const { bucket, rollLinks } = settings
  await probe(bucket, reader.reached === undefined ? 3 : 1)
  for (let attempt = 0; attempt < attemptsMax; attempt++) {
    const seen = reader.reached?.link
    // The last link of a killed process may arrive late. More of them mean that it runs.
    const isFree = !seen || seen.kind === 'released' || (attempt < 2 && claimant.succeeds(seen))
    if (!isFree && !(await knock(settings, reader))) continue
    const last = reader.reached?.link
    if (last?.kind === 'claim') await noteClaim(bucket, last)
    const chain = new ChainWriter(bucket, claimant.token, reader.reached, rollLinks)
    chain.positionOf = claimant.positionOf
    chain.logId ??= claimant.logId
    try {
      const link = await chain.append({ kind: 'claim', opensGap: claimant.needsCheckpoint() })
      await noteClaim(bucket, link)
      // Otherwise the number was free only because a collection had deleted its link.
      if ((await checkpointNumbers(bucket, link.number)).length === 0) {
        if (link.number === 1 && link.gap === 0)
          await bucket.create(names.checkpoint(1), seal({ link, parts: [], bytes: 0 }).bytes)
        return chain
      }
    } catch (error) {
      if (!isGoetheError(error, 'GOETHE_FENCED')) throw error
    }
    await reader.catchUp()
  }
  throw locked(bucket, 'it does not give way')
}

/** The note keeps the claim from collection. */
async function noteClaim(bucket: Bucket, { number }: Link): Promise<void> {
  await bucket.create(names.claim(number), noBody)
}

/** Resolves with true if the writer has released the bucket, or has written nothing for a while. */
async function knock(
  { bucket, takeOver, knockMs, silenceMs }: BucketSettings,
  reader: ChainReader,
): Promise<boolean> {
  const before = reader.reached!.link
  const request: Knock = { id: randomUUID(), to: before.writer, takeOver }
  let isRefused = false
  reader.onLink = ({ kind, answers }) =>
    (isRefused ||= kind === 'staying' && answers === request.id)
  await bucket.put(names.knock, seal(request).bytes)
  const stepMs = knockMs / 8
  for (let waitedMs = 0; waitedMs < silenceMs; waitedMs += stepMs) {
    await bucket.pause(stepMs)
    await reader.follow()
    if (isRefused) {
      throw locked(
        bucket,
        takeOver
          ? 'retry when its checkpoint is complete. If it is a cluster, stop it first'
          : 'stop it, or pass `takeOver`',
      )
    }
    const { kind, writer } = reader.reached!.link
    if (kind === 'released') return true
    if (writer !== request.to) return false
  }
  return reader.reached!.link.number === before.number
}

export function locked(bucket: Bucket, advice: string): GoetheError {
  return new GoetheError(
    'GOETHE_LOCKED',
    `Another log writes to the bucket ${bucket.url}: ${advice}`,
  )
}
