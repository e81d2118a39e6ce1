/**
 * Reserves ports for servers whose port must be known before they listen, or that listen again
 * later. No other process of the tests gets the same port meanwhile.
 */
import { type Server, createServer } from 'node:net'

/**
 * These ports are below those that systems assign to outgoing connections and to servers without a
 * fixed port: from 32,768 on by default on Linux, and from 49,152 on elsewhere.
 */
const range = { first: 10_240, end: 32_768 }

/** Number of ports in a block. Each block belongs to one process. */
const blockSize = 64

/**
 * A process owns a block while it listens on the first port of the block, and releases it when it
 * ends. Each port is handed out only once, so its user may stop listening and listen again.
 */
class OwnPorts {
  #next = 0
  #end = 0
  #turn: Promise<unknown> = Promise.resolve()

  /** Returns ports on which nobody listens. */
  take(count: number): Promise<number[]> {
    const taken = this.#turn.then(() => this.#take(count))
    this.#turn = taken.catch(() => undefined)
    return taken
  }

  async #take(count: number): Promise<number[]> {
    const ports: number[] = []
    while (ports.length < count) {
      if (this.#next === this.#end) await this.#claim()
      const port = this.#next++
      const server = await listenOn(port)
      if (server === undefined) continue
      await new Promise((resolve) => server.close(resolve))
      ports.push(port)
    }
    return ports
  }

  /** Takes the first free block. The search begins at a position that depends on the process id. */
  async #claim(): Promise<void> {
    const blocks = Math.floor((range.end - range.first) / blockSize)
    for (let tried = 0; tried < blocks; tried++) {
      const first = range.first + ((process.pid + tried) % blocks) * blockSize
      const claim = await listenOn(first)
      if (claim === undefined) continue
      claim.unref()
      this.#next = first + 1
      this.#end = first + blockSize
      return
    }
    throw new Error(`All ports from ${range.first} to ${range.end - 1} are in use`)
  }
}

const ownPorts = new OwnPorts()

/** Returns ports on which nobody listens, and which nobody else gets while this process runs. */
export function freePorts(count: number): Promise<number[]> {
  return ownPorts.take(count)
}

/** Returns one such port. */
export async function freePort(): Promise<number> {
  const [port] = await freePorts(1)
  return port!
}

/** Resolves to undefined if somebody else listens on the port. */
function listenOn(port: number): Promise<Server | undefined> {
  return new Promise((resolve, reject) => {
    const server = createServer()
    server.once('error', (error: NodeJS.ErrnoException) => {
      if (error.code === 'EADDRINUSE' || error.code === 'EACCES') resolve(undefined)
      else reject(error)
    })
    server.listen(port, '127.0.0.1', () => resolve(server))
  })
}
