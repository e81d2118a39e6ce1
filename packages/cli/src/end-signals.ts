import { Ending } from './ending.js'
import { exitCode } from './output/exit-code.js'

interface SignalSource {
  readonly platform: string
  on(signal: string, listener: () => void): unknown
}

/** Calls `end` for each signal that asks a command to end. */
export function onEndSignal(end: (ending: Ending) => void, source: SignalSource = process): void {
  source.on('SIGINT', () => end(new Ending('Ended by Ctrl-C', exitCode.interrupted)))
  source.on('SIGTERM', () => end(new Ending('Ended by SIGTERM', exitCode.terminated)))
  if (source.platform !== 'win32') return
  // Windows never sends SIGTERM. After SIGHUP, it ends the process within seconds.
  source.on('SIGBREAK', () => end(new Ending('Ended by Ctrl-Break', exitCode.interrupted)))
  source.on('SIGHUP', () => end(new Ending('The console was closed', exitCode.terminated)))
}
