import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import type { AddressInfo } from 'node:net'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, it, onTestFinished } from 'vitest'
import { serveFolder } from './site-server.ts'

it.each(['/', '/goethe/'])('the site at %s serves only its files, on loopback', async (base) => {
  const folder = mkdtempSync(join(tmpdir(), 'goethe-site-'))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  mkdirSync(join(folder, 'dist'))
  for (const name of ['dist/index', 'dist/faq', 'dist/404', 'outside'])
    writeFileSync(join(folder, `${name}.html`), name)
  const server = await serveFolder(join(folder, 'dist'), 0, base)
  onTestFinished(() => void server.close())
  const { address, port } = server.address() as AddressInfo
  expect(address).toBe('127.0.0.1')
  const get = async (path: string): Promise<string> => {
    const response = await fetch(`http://${address}:${port}${base}${path}`)
    return `${response.status} ${await response.text()}`
  }
  expect(await Promise.all(['', 'faq', 'faq.html?q=1', '..%2Foutside', '%'].map(get))).toEqual([
    '200 dist/index',
    '200 dist/faq',
    '200 dist/faq',
    '404 dist/404',
    '404 dist/404',
  ])
})
