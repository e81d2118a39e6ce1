import { type ChildProcess, execFile } from 'node:child_process'
import { win32 } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'

/** No event tells when the last process of a group has ended. */
const pollMs = 20

/**
 * Sends SIGTERM to a child, and SIGKILL if it still runs after `killAfterMs`. With `hasGroup`, that holds for its
 * whole process group, because a shell may end before the programs that it has started.
 */
export async function stopChild(
  child: ChildProcess,
  hasGroup: boolean,
  killAfterMs: number,
): Promise<void> {
  if (process.platform === 'win32') return killTree(child)
  const send = (signal: NodeJS.Signals | 0): boolean => {
    if (child.pid === undefined) return false
    try {
      return hasGroup ? process.kill(-child.pid, signal) : child.kill(signal)
    } catch {
      // The group has ended.
      return false
    }
  }
  const killAtMs = performance.now() + killAfterMs
  for (let isAlive = send('SIGTERM'); isAlive; isAlive = send(0)) {
    if (performance.now() >= killAtMs) return void send('SIGKILL')
    await sleep(pollMs)
  }
}

/** Windows has neither signals nor process groups, so this ends the child and its descendants at once. */
async function killTree(child: ChildProcess): Promise<void> {
  // Windows soon gives the id of an ended process to another one.
  if (child.pid === undefined || child.exitCode !== null || child.signalCode !== null) return
  // For a bare name, Windows would search the working directory first.
  const taskkill = win32.join(
    process.env['SystemRoot'] ?? 'C:\\Windows',
    'System32',
    'taskkill.exe',
  )
  const words = ['/pid', String(child.pid), '/t', '/f']
  await new Promise((resolve) => execFile(taskkill, words, { windowsHide: true }, resolve))
  // If taskkill has failed, at least the shell ends.
  child.kill('SIGKILL')
}
