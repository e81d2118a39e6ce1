import { Ending } from './ending.js'
import { exitCode } from './output/exit-code.js'
import type { Environment } from './shell.js'

/**
 * npm forwards a signal that this process may also have got directly. A signal within this time is such a duplicate.
 */
const echoMs = 1000

interface SignalSource {
  readonly platform: string
  readonly env?: Environment
  on(signal: string, listener: () => void): unknown
}

/** Calls `onEnd` for each signal that asks a command to end. */
export function onEndSignal(onEnd: (ending: Ending) => void, source: SignalSource = process): void {
  const isUnderNpm = /(^|[\s"'])goethe([\s"']|$)/.test(source.env?.['npm_lifecycle_script'] ?? '')
  let lastMs = -Infinity
  const end = (ending: Ending): void => {
    if (isUnderNpm && performance.now() - lastMs < echoMs) return
    lastMs = performance.now()
    onEnd(ending)
  }
  source.on('SIGINT', () => end(new Ending('Ended by Ctrl-C', exitCode.interrupted)))
  source.on('SIGTERM', () => end(new Ending('Ended by SIGTERM', exitCode.terminated)))
  if (source.platform !== 'win32') return
  // Windows never sends SIGTERM. After SIGHUP, it ends the process within seconds.
  source.on('SIGBREAK', () => end(new Ending('Ended by Ctrl-Break', exitCode.interrupted)))
  source.on('SIGHUP', () => end(new Ending('The console was closed', exitCode.terminated)))
}
