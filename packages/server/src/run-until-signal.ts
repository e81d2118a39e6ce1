import type { Server } from './goethe.js'

const signals = { SIGINT: 2, SIGTERM: 15 } as const
type Signal = keyof typeof signals

/** Windows never sends SIGTERM, but these: for Ctrl-Break, and when the console is closed. */
const windowsSignals = { SIGBREAK: 21, SIGHUP: 1 } as const

/** The part of `process` that this function uses. */
export interface SignalSource {
  on(signal: Signal, listener: (signal: Signal) => void): unknown
  off(signal: Signal, listener: (signal: Signal) => void): unknown
  exit(code: number): unknown
}

/**
 * Stops the server on SIGINT or SIGTERM, and resolves once it has stopped. A second signal ends the
 * process at once; that loses no acknowledged event, because those are on the disk. It also ends if the
 * server stops by itself, and rejects with the error of `server.stopped`.
 */
export async function runUntilSignal(
  server: Pick<Server, 'stop' | 'logger'> & Partial<Pick<Server, 'stopped'>>,
  source: SignalSource = process,
): Promise<void> {
  const numbers = { ...signals, ...(process.platform === 'win32' && windowsSignals) }
  let listener: ((signal: Signal) => void) | undefined
  const arrived = new Promise<Signal>((resolve) => {
    let isFirst = true
    listener = (signal) => {
      if (!isFirst) source.exit(128 + numbers[signal])
      isFirst = false
      resolve(signal)
    }
  })
  for (const signal of Object.keys(numbers) as Signal[]) source.on(signal, listener!)
  try {
    const signal = await (server.stopped ? Promise.race([arrived, server.stopped]) : arrived)
    if (typeof signal === 'string')
      server.logger.info({ signal }, 'Goethe stops; another signal ends it at once')
    await server.stop()
    const failure = await server.stopped
    if (failure !== undefined) throw failure
  } finally {
    for (const signal of Object.keys(numbers) as Signal[]) source.off(signal, listener!)
  }
}
