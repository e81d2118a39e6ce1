import { execFile } from 'node:child_process'
import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { promisify } from 'node:util'
import { build } from 'esbuild'
import { beforeAll, describe, expect, test } from 'vitest'
import { type RunningServer, runServer } from './running-server.js'

const root = fileURLToPath(new URL('../../', import.meta.url))
const read = (path: string): string => readFileSync(join(root, path), 'utf8')
const dockerfile = read('Dockerfile').replaceAll('\\\n', '')
const ignored = read('.dockerignore').split('\n')

describe('the Dockerfile', () => {
  // `COPY --from` copies from another build stage, not from the repository.
  const copied = [...dockerfile.matchAll(/^COPY (?!--from)(.*) \S+$/gm)]
    .flatMap(([, sources = '']) => sources.split(' '))
    .filter((path) => path !== '.')

  test.each(copied)('it copies %s, which exists and is not ignored', (path) => {
    expect(existsSync(join(root, path))).toBe(true)
    expect(ignored).toContain(`!${path}`)
  })

  test('the sources of the bundle are not ignored', () => {
    const needed = [
      'build-settings',
      'bundle',
      'packages',
      'scripts',
      'tsconfig.base.json',
      'pnpm-lock.yaml',
    ]
    expect(ignored).toEqual(expect.arrayContaining(needed.map((path) => `!${path}`)))
  })

  test('it runs as a non-root user with a numeric id, which Kubernetes can verify', () => {
    expect(dockerfile).toMatch(/^USER 1000:1000$/m)
  })
})

describe('the health check', () => {
  const folder = mkdtempSync(join(tmpdir(), 'goethe-health-check-'))
  const program = join(folder, 'health-check.mjs')

  beforeAll(async () => {
    await build({
      entryPoints: [join(root, 'bundle/health-check.ts')],
      outfile: program,
      bundle: true,
      platform: 'node',
      format: 'esm',
      loader: { '.sql': 'text' },
      banner: {
        js: "import { createRequire } from 'node:module'; const require = createRequire(import.meta.url)",
      },
    })
    return () => {
      rmSync(folder, { recursive: true })
    }
  })

  const check = (variables: Record<string, string>): Promise<unknown> =>
    promisify(execFile)(process.execPath, [program], { env: { ...process.env, ...variables } })

  test('it exits with 0 while the server runs, and with 1 when it is gone', async () => {
    const server = await runServer()
    const variables = { GOETHE_HTTP_PORT: portOf(server) }
    await check(variables)
    await server[Symbol.asyncDispose]()
    await expect(check(variables)).rejects.toMatchObject({ code: 1 })
  })

  test("it finds the port in the server's configuration file", async () => {
    await using server = await runServer()
    const file = join(server.directory, 'goethe.yaml')
    writeFileSync(file, `http: { port: ${portOf(server)} }`)
    // GOETHE_TOKEN is meant for clients in the container, and is not a server setting.
    await check({ GOETHE_CONFIG: file, GOETHE_TOKEN: 'x' })
    writeFileSync(file, 'http: { port: x }')
    await expect(check({ GOETHE_CONFIG: file })).rejects.toMatchObject({
      code: 1,
      stderr: expect.stringContaining("'http.port'") as string,
    })
  })
})

function portOf({ http }: RunningServer): string {
  return http.split(':').at(-1) ?? ''
}
