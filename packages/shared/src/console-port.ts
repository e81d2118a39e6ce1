/** Shows a shared log in a browser, which cannot use a socket: a port passes its requests to the owner. */
import { once } from 'node:events'
import { type Socket, connect } from 'node:net'
import { setTimeout as sleep } from 'node:timers/promises'
import { type ConsolePort, type Upstream, openGuardedPort } from './guarded-port.js'
import type { SharedLogOptions } from './options.js'
import { Participant } from './participant.js'
import { ForwardingLog } from './shared-log.js'

export interface ConsolePortOptions extends SharedLogOptions {
  /** The port on 127.0.0.1. Default: a free one. */
  port?: number | undefined
}

const ownerWaitMs = 30_000
const retryMs = 50

/** Rejects as `openSharedLog` does, and with the error of the system if it cannot listen on the port. */
export async function openConsolePort(
  directory: string,
  { port = 0, ...options }: ConsolePortOptions = {},
): Promise<ConsolePort> {
  const participant = await Participant.join(directory, options)
  const log = await ForwardingLog.open(participant)
  const owner: Upstream = {
    token: () => participant.token,
    connect: (isAbandoned) => connectToOwner(participant, isAbandoned),
    close: () => log.close(),
  }
  return await openGuardedPort(owner, port)
}

/** Waits for a change of the owner, as the calls of a log do. */
async function connectToOwner(
  participant: Participant,
  isAbandoned: () => boolean,
): Promise<Socket> {
  for (const endMs = performance.now() + ownerWaitMs; ; await sleep(retryMs)) {
    try {
      const socket = connect(await participant.locate())
      await once(socket, 'connect')
      return socket
    } catch (error) {
      if (isAbandoned() || performance.now() >= endMs) throw error
    }
  }
}
