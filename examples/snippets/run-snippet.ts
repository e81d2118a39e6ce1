import { execFile } from 'node:child_process'
import { mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { basename, join } from 'node:path'
import { promisify } from 'node:util'
import { expect, onTestFinished } from 'vitest'
import {
  PostgresServer,
  copyTemplate,
} from '../../packages/postgres/tests-support/postgres-server.js'
import { runServer } from './running-server.js'

/** Runs a snippet in an empty directory. It must print what its `//=>` comments announce, and no warning. */
export async function assertSnippetRuns(path: string): Promise<void> {
  const directory = mkdtempSync(join(tmpdir(), 'goethe-snippet-'))
  onTestFinished(() => rmSync(directory, { recursive: true, force: true }))
  await using server = basename(path).startsWith('client') ? await runServer() : undefined
  await using postgres = needsPostgres(path)
    ? await PostgresServer.start([], copyTemplate)
    : undefined
  const { stdout, stderr } = await promisify(execFile)(process.execPath, [path], {
    cwd: directory,
    env: {
      ...process.env,
      ...(server && { GOETHE_SERVER: server.address }),
      ...(postgres && { DATABASE_URL: postgres.address, ...postgres.environment }),
    },
  })
  const comments = readFileSync(path, 'utf8').matchAll(/\/\/=> (.*)$/gm)
  expect(stderr).toBe('')
  expect(stdout.split('\n').slice(0, -1)).toEqual([...comments].map(([, line]) => line))
}

export function needsPostgres(path: string): boolean {
  return basename(path).includes('postgres')
}
