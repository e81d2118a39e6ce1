import { stat } from 'node:fs/promises'

/** Whether an input is gone once it has been read. On macOS, that includes /dev/stdin, even if it stands for a file. */
export async function isPipe(path = '-'): Promise<boolean> {
  if (path === '-' || /^\/dev\/(stdin$|fd\/)/.test(path)) return true
  return (await stat(path).catch(() => undefined))?.isFile() === false
}
