// Serves the built site to this machine only. The preview of VitePress always listens on all interfaces.
import { once } from 'node:events'
import { readFile } from 'node:fs/promises'
import { createServer } from 'node:http'
import { extname, join, sep } from 'node:path'

/** @type {Record<string, string>} */
const contentTypes = {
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
 * @param {string} folder
 * @param {number} port
 * @param {string} base The path at which the site begins. It ends with a slash.
 */
export async function serveFolder(folder, port, base) {
  const server = createServer(({ url = '/' }, response) => {
    void send(response, filesFor(folder, base, url), join(folder, '404.html'))
  })
  await once(server.listen(port, '127.0.0.1'), 'listening')
  return server
}

/**
 * @param {import('node:http').ServerResponse} response
 * @param {string[]} files It sends the first one that exists.
 * @param {string} errorPage
 */
async function send(response, files, errorPage) {
  const page = await firstOf(files)
  const { file, bytes } = page ?? (await firstOf([errorPage])) ?? {}
  const type = contentTypes[extname(file ?? '')] ?? 'application/octet-stream'
  response.writeHead(page ? 200 : 404, { 'content-type': type, 'cache-control': 'no-cache' })
  response.end(bytes)
}

/**
 * The files that an address may mean. None of them is outside the folder.
 *
 * @param {string} folder
 * @param {string} base
 * @param {string} url
 */
function filesFor(folder, base, url) {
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

/** @param {string[]} files */
async function firstOf(files) {
  for (const file of files) {
    const bytes = await readFile(file).catch(() => undefined)
    if (bytes !== undefined) return { file, bytes }
  }
  return undefined
}
