import { rm } from 'node:fs/promises'

/** Removes a folder, if it exists. Windows refuses that for a moment while a virus scanner reads a file. */
export function removeFolder(path: string): Promise<void> {
  return rm(path, { recursive: true, force: true, maxRetries: 5 })
}
