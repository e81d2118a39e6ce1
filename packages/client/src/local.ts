/** `@goethe/client/local`: the client that a shared log uses to reach its owner. */
import type { EventLogApi } from '@goethe/core'
import { Client } from './client.js'
import { type LocalServer, checkConnectOptions } from './options.js'
import type { ServerStatus } from './server-status.js'

export interface LocalClient extends EventLogApi {
  /** True if an append that takes another way to the log would overtake no call. */
  readonly isQuiet: boolean
  status(): Promise<ServerStatus>
  on(event: 'reconnect', listener: () => void): unknown
}

/** A new local stream costs little, so the owner need not keep idle ones. */
const idleMs = 200

export function connectLocal(local: LocalServer, token: string): LocalClient {
  const options = checkConnectOptions({
    token,
    connectTimeoutMs: 30_000,
    messageBytesMax: 2 ** 31 - 1,
  })
  return new Client([], { ...options, local, idleMs })
}
