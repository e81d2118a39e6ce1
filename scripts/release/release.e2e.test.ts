import { once } from 'node:events'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { json } from 'node:stream/consumers'
import { expect, onTestFinished, test, vi } from 'vitest'
import { deadLinks } from '../checks/dead-links.ts'
import { obstacles } from './obstacles.ts'
import { publish } from './publish.ts'
import { repack } from './repack.ts'
import { releaseSettings } from './settings.ts'
import { npmPack } from '../support/npm-pack.ts'
import { run } from '../support/run.ts'

// It builds and packs the package, and only a hang should meet the timeout.
test('a dry run packs one package, and does not publish it', { timeout: 900_000 }, async () => {
  const registry = await startRegistry()
  const options = ['--dry-run', '--no-smoke', `--registry=${registry.url}`]
  const NODE_EXTRA_CA_CERTS = process.env['GOETHE_TEST_CERTIFICATES_FOR_NPM']
  const env = { ...process.env, NODE_EXTRA_CA_CERTS }
  const printed = await run('npm', ['run', 'release', '--', ...options], { env })
  const named = [...printed.matchAll(/^(\S+) would be published/gm)].map(([, spec]) => spec)
  const { name, version } = releaseSettings()
  expect(named).toEqual([`${name}@${version}`])
  expect(printed).toContain('- Run `npm login`')
  expect(registry.uploads).toEqual([])
})

test('a release that lacks a right stops before it builds', async () => {
  const registry = await startRegistry()
  const released = run(process.execPath, ['scripts/release/main.ts', `--registry=${registry.url}`])
  await expect(released).rejects.toThrow(/exit code 1\nNot released: .*npm login/s)
  expect(registry.uploads).toEqual([])
})

test.each([
  ['1.0.0', 'latest', []],
  ['1.0.0-rc.1', 'next', []],
  ['1.0.0-rc.1', 'beta', ['--tag=beta']],
])('a repeated release publishes %s once, as %s', async (version, tag, given) => {
  const registry = await startRegistry()
  const cwd = mkdtempSync(join(tmpdir(), 'goethe-release-'))
  onTestFinished(() => {
    vi.unstubAllEnvs()
    rmSync(cwd, { recursive: true })
  })
  vi.stubEnv('npm_config_loglevel', 'error')
  writeFileSync(join(cwd, 'package.json'), JSON.stringify({ name: 'first', version }))
  const packed = await npmPack([], { cwd })
  const tarball = await repack(join(cwd, packed.filename), { name: 'sample' })
  const options = [
    `--registry=${registry.url}`,
    `--${registry.url.slice(5)}:_authToken=test`,
    ...given,
  ]
  expect(await publish(tarball, options)).toBe('is published')
  expect(await publish(tarball, options)).toBe('was published before')
  expect(registry.uploads).toMatchObject([{ name: 'sample', access: 'public' }])
  expect(registry.uploads[0]).toHaveProperty('dist-tags', { [tag]: version })
})

test('a link to a page that is not packed is dead', () => {
  const link = 'README.md links to docs/1-start/tutorial.md'
  expect(deadLinks(['README.md'])).toContain(link)
  expect(deadLinks(['README.md', 'docs/1-start/tutorial.md'])).not.toContain(link)
})

test('a page for contributors may link to a source file', () => {
  expect(deadLinks(['ARCHITECTURE.md', 'docs/internals/records.md'])).toEqual([])
})

const ready = {
  version: '0.2.0',
  tags: ['v0.2.0'],
  hasChanges: false,
  repository: 'git+https://example.com/anna/log.git',
  workflowRepository: 'anna/log',
}

test.each([
  [{}, []],
  [{ tags: ['v0.1.0'] }, [expect.stringContaining('tag v0.2.0')]],
  [{ hasChanges: true }, [expect.stringContaining('not committed')]],
  [{ repository: undefined }, [expect.stringContaining('repository.url')]],
  [{ repository: 'github:anna/log' }, []],
  [{ workflowRepository: undefined }, []],
  [{ workflowRepository: 'Anna/log' }, [expect.stringContaining('must be Anna/log')]],
])('the obstacles of a tagged commit with %j', (state, expected) => {
  expect(obstacles({ ...ready, ...state })).toEqual(expected)
})

/** Starts a registry that answers each read with the last upload. */
async function startRegistry() {
  const uploads: unknown[] = []
  const server = createServer((request, response) => {
    if (request.method === 'GET') {
      response.writeHead(uploads.length > 0 ? 200 : 404).end(JSON.stringify(uploads.at(-1) ?? {}))
      return
    }
    void json(request).then((body) => {
      uploads.push(body)
      response.end('{}')
    })
  })
  await once(server.listen(0, '127.0.0.1'), 'listening')
  onTestFinished(() => void server.close())
  return { uploads, url: `http://127.0.0.1:${(server.address() as AddressInfo).port}/` }
}
