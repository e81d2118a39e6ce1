// Prisma has 300 MB, so the workspace does not install it. This test installs the example in a folder of its own.
import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { Pool } from 'pg'
import { expect, test } from 'vitest'
import { tempFolder } from '../../packages/core/tests-support/temp-folder.js'
import {
  PostgresServer,
  hasPostgres,
} from '../../packages/postgres/tests-support/postgres-server.js'
import { run } from '../../scripts/support/run.ts'
import { installExample, installMs } from './tests-support/own-project.js'

const versions = [
  { name: 'prisma', generate: ['node_modules/prisma/build/index.js', 'generate'] },
  { name: 'prisma-8', generate: ['node_modules/prisma/dist/prisma.js', 'contract', 'emit'] },
]

test.skipIf(!hasPostgres).each(versions)(
  "$name: an order commits with Prisma's transaction, and a conflict at COMMIT reaches the caller",
  { timeout: installMs },
  async ({ name, generate }) => {
    await using folder = await tempFolder()
    const cwd = folder.path
    await installExample(name, cwd)
    await generateClient(generate, cwd)

    await using server = await PostgresServer.start()
    const pool = new Pool({ connectionString: server.address })
    await pool.query(readFileSync(join(import.meta.dirname, 'schema.sql'), 'utf8'))
    await pool.end()
    const env = { ...process.env, DATABASE_URL: server.address }
    const printed = await run(process.execPath, ['main.ts'], { cwd, env })

    const announced = readFileSync(join(cwd, 'main.ts'), 'utf8').match(/(?<=\/\/=> ).*/g)
    expect(printed.trim().split('\n')).toEqual(announced)
  },
)

async function generateClient(command: string[], cwd: string): Promise<void> {
  const env = {
    ...process.env,
    // Prisma would report its version, and download an engine that only migrations use.
    CHECKPOINT_DISABLE: '1',
    DO_NOT_TRACK: '1',
    PRISMA_SCHEMA_ENGINE_BINARY: join(cwd, 'unused-engine'),
  }
  writeFileSync(env.PRISMA_SCHEMA_ENGINE_BINARY, '', { mode: 0o755 })
  await run(process.execPath, command, { cwd, env })
}
