// Prisma has 300 MB, so the workspace does not install it. This test installs the example in a folder of its own.
import { cpSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { build } from 'esbuild'
import { Pool } from 'pg'
import { expect, test } from 'vitest'
import { tempFolder } from '../../packages/core/tests-support/temp-folder.js'
import {
  PostgresServer,
  hasPostgres,
} from '../../packages/postgres/tests-support/postgres-server.js'
import { root, run } from '../../scripts/support/run.mjs'

const example = join(import.meta.dirname, 'prisma')

/** The install depends on the registry. */
const installMs = 900_000

test.skipIf(!hasPostgres)(
  "an order commits with Prisma's transaction, and a conflict at COMMIT reaches the caller",
  { timeout: installMs },
  async () => {
    await using folder = await tempFolder()
    const cwd = folder.path
    await install(cwd)
    await build({
      entryPoints: [join(cwd, 'main.ts')],
      outfile: join(cwd, 'main.mjs'),
      bundle: true,
      packages: 'external',
      format: 'esm',
    })

    await using server = await PostgresServer.start()
    const pool = new Pool({ connectionString: server.address })
    await pool.query(readFileSync(join(import.meta.dirname, 'schema.sql'), 'utf8'))
    await pool.end()
    const env = { ...process.env, DATABASE_URL: server.address }
    const printed = await run(process.execPath, ['main.mjs'], { cwd, env })

    const announced = readFileSync(join(example, 'main.ts'), 'utf8').match(/(?<=\/\/=> ).*/g)
    expect(printed.trim().split('\n')).toEqual(announced)
  },
)

async function install(cwd: string): Promise<void> {
  cpSync(example, cwd, { recursive: true })
  const env = {
    ...process.env,
    NODE_EXTRA_CA_CERTS: process.env['GOETHE_TEST_CERTIFICATES_FOR_NPM'],
    // Prisma would report its version, and download an engine that only migrations use.
    CHECKPOINT_DISABLE: '1',
    PRISMA_SCHEMA_ENGINE_BINARY: join(cwd, 'unused-engine'),
  }
  writeFileSync(env.PRISMA_SCHEMA_ENGINE_BINARY, '', { mode: 0o755 })
  const options = ['--ignore-scripts', '--no-audit', '--no-fund', '--prefer-offline']
  await run('npm', ['install', ...options], { cwd, env })
  await run(process.execPath, ['node_modules/prisma/build/index.js', 'generate'], { cwd, env })
  symlinkSync(root, join(cwd, 'node_modules/goethe'), 'junction')
}
