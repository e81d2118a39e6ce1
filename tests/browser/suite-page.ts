import type { IncomingMessage, ServerResponse } from 'node:http'
import { text } from 'node:stream/consumers'
import { type Browser, chromium } from 'playwright-core'
import { PageServer, bundle, chromiumOptions } from './chromium'

/** Functions that the page calls with `callNode`. Their results travel as JSON. */
type NodeFunctions = Record<string, (argument: string) => Promise<unknown>>

/** The page asks for its next test, and tells the problem of the last one, if it had one. */
interface Question {
  problem: string
  answer(title: string): void
}

/**
 * A page in Chromium that runs a suite with test-runner.ts. It talks to this process over HTTP.
 * Playwright only starts the browser: it would record each request of a page that it controls, which
 * costs more than the request.
 */
export class SuitePage {
  #server!: PageServer
  #browser!: Browser
  #question!: Promise<Question>
  #onQuestion!: (question: Question) => void

  private constructor() {
    this.#expectQuestion()
  }

  /** Loads a file of this folder, and resolves once it waits for its first test. */
  static async open(file: string, functions: NodeFunctions = {}): Promise<SuitePage> {
    const page = new SuitePage()
    const nextTest = (problem: string) =>
      new Promise<string>((answer) => page.#onQuestion({ problem, answer }))
    page.#server = await PageServer.start(await bundle(file), (request, response) => {
      void answerCall({ ...functions, nextTest }, request, response)
    })
    page.#browser = await chromium.launch(chromiumOptions)
    // This page is in the browser's own profile, whose IndexedDB is on disk.
    const session = await page.#browser.newBrowserCDPSession()
    await session.send('Target.createTarget', { url: page.origin })
    await page.#question
    return page
  }

  get origin(): string {
    return this.#server.origin
  }

  /** Runs the test with this title. Resolves with its error, or with undefined if it passes. */
  async run(title: string): Promise<string | undefined> {
    const question = await this.#question
    this.#expectQuestion()
    question.answer(title)
    return (await this.#question).problem || undefined
  }

  async close(): Promise<void> {
    await this.#browser.close()
    await this.#server[Symbol.asyncDispose]()
  }

  #expectQuestion(): void {
    this.#question = new Promise((resolve) => {
      this.#onQuestion = resolve
    })
  }
}

async function answerCall(
  functions: NodeFunctions,
  request: IncomingMessage,
  response: ServerResponse,
): Promise<void> {
  try {
    const result = await functions[request.url!.slice(1)]!(await text(request))
    response.end(JSON.stringify(result ?? null))
  } catch (error) {
    response.writeHead(500).end(String(error))
  }
}
