/** The options of a shared log. Those of the owner apply to all processes. */
import type { ServerStatus } from '@goethe/client'
import { ArgumentError } from '@goethe/core'
import { checkLogOptions } from '@goethe/core/internal/level'
import type { OpenLogOptions } from '@goethe/store'

export interface SharedLogOptions extends Omit<OpenLogOptions, 'readOnly'> {
  /**
   * True for a tool beside an application. It accepts the options of any owner, and keeps them when it takes
   * over. While no other process has the log open, it leaves scheduled events waiting. Default: false.
   */
  isTool?: boolean | undefined
}

/** Checks the options also in a process that may never open the store. Throws ArgumentError. */
export function checkSharedOptions(options: SharedLogOptions): ReturnType<typeof checkLogOptions> {
  const { create: _c, upgrade: _u, reserveBytes: _r, isTool: _t, ...ofLog } = options
  const checked = checkLogOptions(ofLog)
  if (checked.readOnly === undefined) return checked
  throw new ArgumentError(
    "A shared log cannot be 'readOnly', because any process may have to write for the others",
  )
}

/** Returns the options with which a process takes over from this owner. */
export function inheritedOptions(options: SharedLogOptions, owner: ServerStatus): SharedLogOptions {
  const durability = owner.durability === 'os' ? 'os' : 'fsync'
  if (options.isTool) return { ...options, durability, eventBytesMax: owner.eventBytesMax }
  // Other processes may rely on the fsync.
  return durability === 'fsync' ? { ...options, durability } : options
}

/** Names each option in which the owner does not give this process what it has asked for. */
export function unmetOptions(options: SharedLogOptions, owner: ServerStatus): Map<string, string> {
  const unmet = new Map<string, string>()
  if (options.isTool) return unmet
  const { durability, eventBytesMax, intervalMs } = checkSharedOptions(options)
  if (durability === 'fsync' && owner.durability === 'os') {
    unmet.set('durability', "'os' there and 'fsync' here")
  }
  if (eventBytesMax !== owner.eventBytesMax) {
    unmet.set('eventBytesMax', `${owner.eventBytesMax} there and ${eventBytesMax} here`)
  }
  if (intervalMs !== undefined && intervalMs !== owner.indexIntervalMs) {
    unmet.set('index.interval', `${owner.indexIntervalMs} ms there and ${intervalMs} ms here`)
  }
  return unmet
}
