/** An id can serve many runs, one after another. These names tell the runs apart. */
import { crc32Of } from '@goethe/core/internal/format'
import { bytesOfText } from '@goethe/core/internal/text'
import { idBytesMax } from '../limits.js'
import type { RunState } from './run-state.js'

/** 72 random bits in 12 characters. So the longest id and name give a key within the 255 that many services allow. */
export function newUid(): string {
  return crypto.getRandomValues(new Uint8Array(9)).toBase64({ alphabet: 'base64url' })
}

/** The idempotency key of a step. A run of format 1 has no `uid`. */
export function stepKeyOf(run: RunState, name: string): string {
  const key = `${idWithGeneration(run)}#${name}`
  return run.uid === undefined ? key : `${key}#${run.uid}`
}

/** `count` is above 1 if the earlier ids are in use. */
export function childIdOf(run: RunState, name: string, count: number): string {
  return `${idWithGeneration(run)}/${name}${count === 1 ? '' : `~${count}`}`
}

/** An undo must start whatever the length of its id, so a checksum replaces one that is too long. */
export function undoIdOf(run: RunState, name: string, count: number): string {
  const id = childIdOf(run, `${name}~undo`, count)
  const bytes = bytesOfText(id)
  if (bytes.length <= idBytesMax) return id
  return `${lastingUidOf(run)}/${crc32Of(bytes, 0, bytes.length).toString(36)}~undo`
}

/** A run of format 1 has no `uid` to pass on. A random one would change the idempotency keys after a restore. */
export function lastingUidOf({ uid, started }: RunState): string {
  return uid ?? started!.id.toString(36)
}

function idWithGeneration({ id, generation }: RunState): string {
  return generation === 1 ? id : `${id}@${generation}`
}
