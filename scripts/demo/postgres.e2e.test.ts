import { execFile } from 'node:child_process'
import { promisify } from 'node:util'
import { expect, test } from 'vitest'
import { hasPostgres } from '../../packages/postgres/tests-support/postgres-server.js'
import { root } from '../support/run.ts'

test.skipIf(!hasPostgres)(
  'npm run postgres sells each seat once, although a process is killed',
  async () => {
    const { stdout } = await promisify(execFile)(process.execPath, ['scripts/demo/postgres.ts'], {
      cwd: root,
    })
    expect(stdout).toContain('Each seat was sold once, and mailed once.')
  },
)
