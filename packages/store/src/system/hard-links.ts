/**
 * `cp -al` and `rsync --link-dest` make copies of a directory that share its files. A change within such a file would
 * damage the other copy, so the store first replaces the file with a copy of its own.
 */
import { constants } from 'node:fs'
import { copyFile, lstat, readdir, rm } from 'node:fs/promises'
import { basename, dirname, join } from 'node:path'
import {
  closeFile,
  openFile,
  replaceFile,
  syncDirectory,
  syncFile,
  unlessMissing,
} from './files.js'

const unfinishedCopy = /^\..+\.goethe-copy$/

/**
 * Resolves with true if the file had another hard link. The caller must then close its descriptors, which lead to the
 * file of the other copy, and sync the folder.
 */
export async function breakHardLink(path: string): Promise<boolean> {
  const found = await unlessMissing(lstat(path))
  if (found === undefined || !found.isFile() || found.nlink < 2) return false
  const copy = join(dirname(path), `.${basename(path)}.goethe-copy`)
  try {
    await copyFile(path, copy, constants.COPYFILE_EXCL | constants.COPYFILE_FICLONE)
    const file = await openFile(copy, 'r+')
    try {
      await syncFile(file)
    } finally {
      await closeFile(file)
    }
    await replaceFile(copy, path)
  } finally {
    await rm(copy, { force: true })
  }
  return true
}

/** Removes the copies that a crash has left in a folder, because no erasure would reach them. */
export async function removeUnfinishedCopies(folder: string): Promise<void> {
  const names = (await readdir(folder)).filter((name) => unfinishedCopy.test(name))
  for (const name of names) await rm(join(folder, name), { force: true })
  if (names.length > 0) await syncDirectory(folder)
}
