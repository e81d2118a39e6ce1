/** A handler in a server of `node:http`. */
import { once } from 'node:events'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import type { ServableLog, WrappedLog } from '../src/given-log.js'
import { type Handler, type HandlerOptions, createHandler } from '../src/handler.js'

export interface Mounted extends AsyncDisposable {
  readonly handler: Handler<unknown>
  readonly url: string
  ask(path: string, init?: RequestInit): Promise<Response>
  /** The same through `handler.fetch`. */
  fetch(path: string, init?: RequestInit): Promise<Response>
}

/** By default, it admits everybody. */
export async function mount(
  log: ServableLog | WrappedLog,
  options: Partial<HandlerOptions> = {},
): Promise<Mounted> {
  // A test whose `authorize` looks at the request uses only `ask`.
  const handler = (await createHandler(log, {
    authorize: () => true,
    basePath: '/log',
    log: { level: 'silent' },
    ...options,
  })) as Handler<unknown>
  const server = createServer({ keepAliveTimeout: 0 }, handler).listen(0, '127.0.0.1')
  await once(server, 'listening')
  const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}/log`
  return {
    handler,
    url,
    ask: (path, init) => fetch(url + path, init),
    fetch: (path, init) => handler.fetch(new Request(url + path, init)),
    async [Symbol.asyncDispose]() {
      server.close().closeAllConnections()
      await handler.close()
    },
  }
}
