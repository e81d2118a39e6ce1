/** Replaces the directory of an open log, at once and in the ways of an operator. */
import { createHash } from 'node:crypto'
import {
  cpSync,
  existsSync,
  mkdirSync,
  readFileSync,
  readdirSync,
  renameSync,
  rmSync,
  statSync,
} from 'node:fs'
import { join } from 'node:path'

/** After 'moved' the path leads nowhere. After 'emptied' it leads to the same directory, with other files. */
export const replacements = ['moved', 'swapped', 'emptied'] as const
export type Replacement = (typeof replacements)[number]

export interface Replaced {
  /** Names the files at the path that have appeared, changed or gone since. */
  changes(): string[]
  /** Puts everything back. */
  undo(): void
}

/** `other` is a directory whose files take the place of the present ones. */
export function replaceDirectory(directory: string, how: Replacement, other: string): Replaced {
  const away = `${directory}-away`
  const move = how === 'emptied' ? moveFiles : renameSync
  move(directory, away)
  if (how !== 'moved') move(other, directory)
  return {
    changes: watchChanges(directory),
    undo() {
      if (how !== 'moved') move(directory, other)
      move(away, directory)
    },
  }
}

/** Swaps the files of the log, but leaves the locks and sockets, as `rsync` does. */
export function replaceFiles(directory: string, other: string): Replaced {
  const away = `${directory}-away`
  const isOfLog = (name: string): boolean => !/^goethe\.(lock|shared|\w+\.(sock|proof))$/.test(name)
  moveFiles(directory, away, isOfLog)
  moveFiles(other, directory, isOfLog)
  return {
    changes: watchChanges(directory),
    undo() {
      moveFiles(directory, other, isOfLog)
      moveFiles(away, directory)
    },
  }
}

/** Does what `rsync -a --delete` does: all files become new ones, except the lock file, which never changes. */
export function syncFiles(from: string, to: string): void {
  for (const name of readdirSync(to))
    if (name !== 'goethe.lock') rmSync(join(to, name), { recursive: true })
  cpSync(from, to, { recursive: true, force: false })
}

function watchChanges(directory: string): Replaced['changes'] {
  const before = filesOf(directory)
  return () => {
    const now = filesOf(directory)
    const names = new Set([...before.keys(), ...now.keys()])
    return [...names].filter((name) => before.get(name) !== now.get(name))
  }
}

function moveFiles(from: string, to: string, isMoved = (_name: string) => true): void {
  mkdirSync(to, { recursive: true })
  for (const name of readdirSync(from).filter(isMoved)) renameSync(join(from, name), join(to, name))
}

function filesOf(directory: string): Map<string, string> {
  if (!existsSync(directory)) return new Map()
  const names = ['.', ...readdirSync(directory, { recursive: true, encoding: 'utf8' })]
  return new Map(names.map((name) => [name, contentOf(join(directory, name))]))
}

function contentOf(path: string): string {
  return statSync(path).isFile()
    ? createHash('sha256').update(readFileSync(path)).digest('hex')
    : ''
}
