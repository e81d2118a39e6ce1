/** The console of a server in its own process. The test's client and its workers connect to that server. */
import { type Client, connect } from '@goethe/client'
import { type Browser, type BrowserContextOptions, chromium } from 'playwright-core'
import { onTestFinished } from 'vitest'
import { type ServerProcess, startServerProcess } from '../server/server-process'
import { chromiumOptions } from './chromium'
import { waitMs } from './console-host'
import { ConsoleUser } from './console-user'

export class ConsoleServer implements AsyncDisposable {
  readonly log: Client
  readonly #server: ServerProcess
  readonly #browser: Browser

  private constructor(server: ServerProcess, browser: Browser) {
    this.log = connect(server.address, { deadlineMs: waitMs })
    this.#server = server
    this.#browser = browser
  }

  /** Without the address of a database, the log is in a directory. */
  static async start(postgres?: string): Promise<ConsoleServer> {
    const server = await startServerProcess(
      postgres === undefined ? { args: ['--disk-reserve-bytes', '0'] } : { postgres },
    )
    return new ConsoleServer(server, await chromium.launch(chromiumOptions))
  }

  /** Opens a page, which stays until the end of the test. */
  async visit(place: string, options?: BrowserContextOptions): Promise<ConsoleUser> {
    const baseURL = `${this.#server.url}/`
    const user = new ConsoleUser(
      await this.#browser.newPage({ baseURL, timezoneId: 'UTC', ...options }),
    )
    user.page.setDefaultTimeout(waitMs)
    onTestFinished(() => user.leave())
    await user.open(place)
    return user
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.#browser.close()
    await this.log.close()
    await this.#server[Symbol.asyncDispose]()
  }
}
