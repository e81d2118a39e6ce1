/**
 * The state of a projection: which versions of its read model exist, and how far each has come. These
 * functions only compute the next state; a store writes it together with the read model.
 */
import { GoetheError } from '@goethe/core'

export interface Versions {
  /** The version that queries read. */
  readonly current: Progress
  /** The version that is built beside it, and replaces it once it is complete. */
  readonly next?: Progress
}

export interface Progress {
  readonly version: number
  /** The id of the last event that was applied; 0n before the first. */
  readonly lastId: bigint
  /** Where that event is. Missing before the first, and in states of earlier programs. */
  readonly last?: LastEvent
  /** The end of its topics when it began, as decimal text. It needs no event that was trimmed by then. */
  readonly since?: string
  /** True if no event was trimmed by then that came after one that was left. So each gap is a new one. */
  readonly beganWhole?: boolean
  /** True if the read model may have changes that the position does not count. */
  readonly isBroken?: boolean
}

interface LastEvent {
  readonly topic: string
  readonly sequence: number
  /** Undefined if the log does not tell its id. */
  readonly logId: string | undefined
  /** Its point in the history of the log. Missing if an earlier program or server took part. */
  readonly point?: string | undefined
}

export function decodeVersions(text: string | undefined): Versions | undefined {
  if (text === undefined) return undefined
  return JSON.parse(text, (key, value: unknown) =>
    key === 'lastId' ? BigInt(value as string) : value,
  ) as Versions
}

/** Ids are decimal text, because a JSON number would lose digits. */
export function encodeVersions(versions: Versions): string {
  return JSON.stringify(versions, (_key, value: unknown) =>
    typeof value === 'bigint' ? String(value) : value,
  )
}

/**
 * The progress of a version, or undefined if it did not begin yet. Throws GOETHE_FENCED if a later
 * version has taken its place.
 */
export function progressOf(
  versions: Versions | undefined,
  version: number,
  name: string,
): Progress | undefined {
  if (versions === undefined) return undefined
  const { current, next } = versions
  const progress = [current, next].find((one) => one?.version === version)
  const latest = (next ?? current).version
  if (progress === undefined && version < latest) throw replacedError(name, version, latest)
  return progress
}

/** Two histories may have the same id, so the point counts too. */
export function isSamePosition(one: Progress, other: Progress): boolean {
  return one.lastId === other.lastId && one.last?.point === other.last?.point
}

/** Adds a version without events: beside the current one, or in its place. */
export function withNew(
  versions: Versions | undefined,
  progress: Progress,
  isSeparate: boolean,
): Versions {
  return versions === undefined || !isSeparate
    ? { current: progress }
    : { current: versions.current, next: progress }
}

export function withProgress({ current, next }: Versions, progress: Progress): Versions {
  if (current.version === progress.version) return { ...(next && { next }), current: progress }
  return { current, next: progress }
}

/** Lets queries read the version that was built beside the current one. */
export function withNextAsCurrent({ current, next }: Versions): Versions {
  return { current: next ?? current }
}

function replacedError(name: string, version: number, latest: number): GoetheError {
  return new GoetheError(
    'GOETHE_FENCED',
    `Version ${latest} of projection '${name}' has replaced version ${version}, which applies no more ` +
      'events; to return to older code, give it a higher version',
  )
}
