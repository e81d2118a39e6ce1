import type { ChildProcess } from 'node:child_process'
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
