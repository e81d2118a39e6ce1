/** The console of a log in this process, and a browser to visit it. */
import { once } from 'node:events'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import type { EventLog } from '@goethe/core'
import { type Caller, createHandler } from '@goethe/server'
import { type BrowserContext, chromium } from 'playwright-core'
import { chromiumOptions } from './chromium'

/** Only a hang should reach this limit. */
export const waitMs = 60_000

export interface ConsoleHost {
  /** Its pages share their connections, as the tabs of a browser do. Addresses are relative to the console. */
  readonly context: BrowserContext
  /** Also closes the log. */
  readonly close: () => Promise<void>
}

export async function hostConsole(
  log: EventLog,
  authorize: () => true | Caller,
): Promise<ConsoleHost> {
  const handler = await createHandler(log, { authorize })
  const server = createServer(handler).listen(0, '127.0.0.1')
  server.keepAliveTimeout = 0
  await once(server, 'listening')
  const browser = await chromium.launch(chromiumOptions)
  const context = await browser.newContext({
    baseURL: `http://127.0.0.1:${(server.address() as AddressInfo).port}/`,
    timezoneId: 'UTC',
    permissions: ['clipboard-read', 'clipboard-write'],
  })
  context.setDefaultTimeout(waitMs)
  return {
    context,
    async close() {
      await browser.close()
      await handler.close()
      server.close()
      await log.close()
    },
  }
}
