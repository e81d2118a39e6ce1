// Serves the built site to this machine only. The preview of VitePress always listens on all interfaces.
import { once } from 'node:events'
import { readFile } from 'node:fs/promises'
import { type ServerResponse, createServer } from 'node:http'
import { extname, join, sep } from 'node:path'

const contentTypes: Record<string, string> = {
  '.css': 'text/css',
  '.html': 'text/html; charset=utf-8',
  '.js': 'text/javascript',
  '.json': 'application/json',
  '.png': 'image/png',
  '.svg': 'image/svg+xml',
  '.woff2': 'font/woff2',
}

/**
 * Resolves with the server once it listens.
 *
 * @param base The path at which the site begins. It ends with a slash.
 */
export async function serveFolder(folder: string, port: number, base: string) {
  const server = createServer(({ url = '/' }, response) => {
    void send(response, filesFor(folder, base, url), join(folder, '404.html'))
  })
  await once(server.listen(port, '127.0.0.1'), 'listening')
  return server
}

/** @param files It sends the first one that exists. */
async function send(response: ServerResponse, files: string[], errorPage: string) {
  const page = await firstOf(files)
  const { file, bytes } = page ?? (await firstOf([errorPage])) ?? {}
  const type = contentTypes[extname(file ?? '')] ?? 'application/octet-stream'
  response.writeHead(page ? 200 : 404, { 'content-type': type, 'cache-control': 'no-cache' })
  response.end(bytes)
}

/** The files that an address may mean. None of them is outside the folder. */
function filesFor(folder: string, base: string, url: string) {
  try {
    const path = decodeURIComponent(new URL(url, 'http://localhost').pathname)
    if (!`${path}/`.startsWith(base)) return []
    const file = join(folder, path.slice(base.length))
    const files = [file, `${file}.html`, join(file, 'index.html')]
    return files.filter((one) => one.startsWith(folder + sep))
  } catch {
    return []
  }
}

async function firstOf(files: string[]) {
  for (const file of files) {
    const bytes = await readFile(file).catch(() => undefined)
    if (bytes !== undefined) return { file, bytes }
  }
  return undefined
}
