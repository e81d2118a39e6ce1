import type { Socket } from 'node:net'

/** The connections that a stopping server must wait for, or close. */
export class OpenSockets {
  readonly #sockets = new Set<Socket>()

  add(socket: Socket): void {
    // It may already have emitted 'close'.
    if (socket.destroyed) return
    this.#sockets.add(socket)
    socket.once('close', () => this.#sockets.delete(socket))
  }

  /** Resolves when all sockets have closed, including those that are added meanwhile. */
  async closed(): Promise<void> {
    for (const socket of this.#sockets)
      await new Promise((resolve) => socket.once('close', resolve))
  }

  destroy(): void {
    for (const socket of this.#sockets) socket.destroy()
  }
}
