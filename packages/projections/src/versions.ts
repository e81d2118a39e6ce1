/**
 * The state of a projection: which versions of its read model exist, and how far each has come. These
 * functions only compute the next state; a store writes it together with the read model.
 */
import { type EventQuery, GoetheError, type ReadTopics } from '@goethe/core'

export interface Versions {
  /** The version that queries read. */
  readonly current: Progress
  /** The version that is built beside it, and replaces it once it is complete. */
  readonly next?: Progress
  /** Replaced versions that may return. Their read models still exist. */
  readonly kept?: readonly Progress[]
}

/** The events that a version applies. */
export interface Source {
  readonly topics: ReadTopics
  readonly match?: EventQuery | undefined
}

/** The source of one release of the application, and the id up to which the read model has all its events. */
export interface Release {
  readonly source: Source
  readonly lastId: bigint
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
  /** That of the instance which has applied the last event. Missing in states of earlier programs. */
  readonly source?: Source
  /** Present while releases with different sources share this version. `sinceMs` is the start of the newest. */
  readonly releases?: { readonly sinceMs: number; readonly all: readonly Release[] } | undefined
  /** True once an instance has had `rollBackAfterMs`. */
  readonly mayReturn?: boolean
  /** The option `hold` of the last instance that has set it. So other projections need not ask the log for a hold. */
  readonly hold?: boolean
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

/** The progress of a version that queries read, or that is being built. */
export function activeProgress(
  versions: Versions | undefined,
  version: number,
): Progress | undefined {
  return [versions?.current, versions?.next].find((one) => one?.version === version)
}

/** Whether a later version has taken the place of this one. */
export function isReplaced(versions: Versions, version: number): boolean {
  return activeProgress(versions, version) === undefined && version < latestOf(versions)
}

/**
 * The progress of a version, or undefined if it did not begin yet. Throws ReplacedError if a later
 * version has taken its place.
 */
export function progressOf(
  versions: Versions | undefined,
  version: number,
  name: string,
): Progress | undefined {
  if (versions !== undefined && isReplaced(versions, version)) {
    throw new ReplacedError(name, version, versions)
  }
  return activeProgress(versions, version)
}

/** Two histories may have the same id, so the point counts too. */
export function isSamePosition(one: Progress, other: Progress): boolean {
  return one.lastId === other.lastId && one.last?.point === other.last?.point
}

/** False if a release has joined between the two states. */
export function hasSameReleases(
  { releases: one }: Progress,
  { releases: other }: Progress,
): boolean {
  return one?.sinceMs === other?.sinceMs && one?.all.length === other?.all.length
}

/** Adds a version: beside the current one, or in its place. */
export function withNew(
  versions: Versions | undefined,
  progress: Progress,
  isSeparate: boolean,
): Versions {
  if (versions === undefined || !isSeparate) return { current: progress }
  const { current, next, kept = [] } = versions
  const others = kept.filter(({ version }) => version !== progress.version)
  return withKept({ current, next: progress }, [...others, ...keptOf(next, progress)])
}

export function withProgress(versions: Versions, progress: Progress): Versions {
  const key = versions.current.version === progress.version ? 'current' : 'next'
  return { ...versions, [key]: progress }
}

/** Lets queries read the version that was built beside the current one. A rollback can go back by one version. */
export function withNextAsCurrent({ current, next, kept = [] }: Versions): Versions {
  if (next === undefined) return withKept({ current }, kept)
  const recent = kept.filter(({ version }) => version > Math.min(current.version, next.version))
  return withKept({ current: next }, [...recent, ...keptOf(current, next)])
}

/** A version that is rolled back may always return, because its number is higher. */
function keptOf(replaced: Progress | undefined, by: Progress): Progress[] {
  if (replaced === undefined) return []
  return replaced.mayReturn === true || replaced.version > by.version ? [replaced] : []
}

function withKept(versions: Versions, kept: readonly Progress[]): Versions {
  return kept.length === 0 ? versions : { ...versions, kept }
}

function latestOf({ current, next = current }: Versions): number {
  return Math.max(current.version, next.version)
}

/** Another version has taken the place of the one that an instance has. */
export class ReplacedError extends GoetheError {
  readonly #isReplaced = true

  constructor(name: string, version: number, versions: Versions) {
    super(
      'GOETHE_FENCED',
      `Version ${latestOf(versions)} of projection '${name}' has replaced version ${version}. That is normal ` +
        'during an update: this instance stands by, and catchUp waits for the version that queries read',
    )
  }

  /** `instanceof` takes every GoetheError for one of this class. */
  static is(error: unknown): boolean {
    return error instanceof Error && #isReplaced in error && error.#isReplaced
  }
}
