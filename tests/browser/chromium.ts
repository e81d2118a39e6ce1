/** Chromium as Debian packages it, and a server for the pages that it opens. */
import { existsSync } from 'node:fs'
import { type RequestListener, type Server, createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { fileURLToPath } from 'node:url'
import { build } from 'esbuild'

const executablePath = '/usr/bin/chromium'

/** CI installs Chromium if it can. */
export const hasChromium = existsSync(executablePath)

/** Parts of the browser's own window that it would load for each page, in about a second of CPU time. */
const windowParts = [
  'InitialWebUI',
  'SpareRendererForSitePerProcess',
  'WebUIOmniboxAimPopup',
  'WebUIOmniboxFullPopup',
  'WebUIOmniboxPopup',
  'WebUIReloadButton',
]

/** Playwright turns these off, but Chromium reads only the last list. */
const disturbances = [
  'AimEnabled',
  'AvoidCorsURLLoaderRestartOnRedirect',
  'AvoidUnnecessaryBeforeUnloadCheckSync',
  'DestroyProfileOnBrowserClose',
  'HttpsFirstBalancedModeAutoEnable',
  'HttpsUpgrades',
  'LensOverlay',
  'MediaRouter',
  'NetworkTimeServiceQuerying',
  'OptimizationHints',
  'PaintHolding',
  'PreconnectToSearch',
  'ThirdPartyStoragePartitioning',
]

export const chromiumOptions = {
  executablePath,
  // Only a hang should reach this limit. A busy machine may need long to start the browser.
  timeout: 100_000,
  // Chromium has no sandbox when it runs as root, as in many containers. The tests load only their
  // own pages.
  chromiumSandbox: false,
  args: [
    '--disable-gpu',
    '--disable-quic',
    '--no-first-run',
    '--disable-background-networking',
    '--disable-component-update',
    '--disable-sync',
    `--disable-features=${[...windowParts, ...disturbances].join(',')}`,
  ],
}

/** Serves an empty page, with a script if one is given. Each server has its own origin. */
export class PageServer implements AsyncDisposable {
  readonly origin: string
  readonly #server: Server

  private constructor(server: Server) {
    this.origin = `http://127.0.0.1:${(server.address() as AddressInfo).port}`
    this.#server = server
  }

  static async start(script = '', onPost?: RequestListener): Promise<PageServer> {
    const server = createServer((request, response) => {
      if (request.method === 'POST' && onPost !== undefined) return onPost(request, response)
      const isScript = request.url === '/page.js'
      response.setHeader('content-type', isScript ? 'text/javascript' : 'text/html')
      response.end(isScript ? script : '<script type="module" src="/page.js"></script>')
    })
    // The browser closes idle connections. If the server did, a request could be on its way.
    server.keepAliveTimeout = 0
    await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve))
    return new PageServer(server)
  }

  async [Symbol.asyncDispose](): Promise<void> {
    const closed = new Promise((resolve) => this.#server.close(resolve))
    this.#server.closeAllConnections()
    await closed
  }
}

/** Bundles a file of this folder with all its imports into one module for the browser. */
export async function bundle(file: string): Promise<string> {
  const { outputFiles } = await build({
    entryPoints: [fileURLToPath(new URL(file, import.meta.url))],
    bundle: true,
    format: 'esm',
    target: 'es2024',
    write: false,
    logLevel: 'silent',
    // The tsconfig.json of the workspace would resolve packages to their sources instead of the
    // build.
    tsconfigRaw: {},
  })
  return outputFiles[0]?.text ?? ''
}
