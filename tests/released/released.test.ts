import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { Output } from '../../packages/cli/src/output/output.js'
import { program } from '../../packages/cli/src/program.js'
import { startTestServer } from '../../packages/server/tests-support/test-server.js'
import { releasedFiles } from '../../scripts/support/releases.mjs'
import { root } from '../../scripts/support/run.mjs'
import { promisesOfCommand } from './command-line.js'
import { exportedNames, isPublic } from './exported-names.js'
import { asSent, promisesOfOpenApi } from './http-api.js'
import { type Promises, broken } from './promises.js'

/**
 * Returns what the present interface breaks in any release. If `npm run keep-released` has named a
 * folder in GOETHE_TEST_KEEP_RELEASED, first records the promised part of the interface there.
 */
function brokenIn(name: string, present: Promises, promised = present): string[] {
  const folder = process.env['GOETHE_TEST_KEEP_RELEASED']
  if (folder) writeFileSync(join(folder, name), `${[...new Set(promised)].join('\n')}\n`)
  return releasedFiles(name).flatMap((file) => {
    const released = readFileSync(file, 'utf8').trimEnd().split('\n').flatMap(asSent)
    return broken(released, present).map((line) => `${line} (${file})`)
  })
}

test('every released command and option of the command line still exists', async () => {
  const shell = {
    environment: {},
    input: process.stdin,
    output: new Output(process.stdout, {}),
    notes: new Output(process.stderr, {}),
    signal: new AbortController().signal,
    onHangUp: () => () => undefined,
  }
  // Only `completion` loads the options of all commands.
  const present = promisesOfCommand(await program(shell, ['completion']))
  expect(brokenIn('command-line.txt', present)).toEqual([])
})

test('every released path, parameter and field of the HTTP API still exists', async () => {
  await using server = await startTestServer()
  const { json } = await server.get('/openapi.json')
  const present = promisesOfOpenApi(json as Parameters<typeof promisesOfOpenApi>[0])
  expect(brokenIn('http-api.txt', present)).toEqual([])
})

test('every released function and type is still exported', () => {
  const names = exportedNames(root)
  expect(brokenIn('exports.txt', names, names.filter(isPublic))).toEqual([])
})

test('a new release promises no name of an internal entry', () => {
  const names = ['@goethe/core decide', '@goethe/core/engine decide', 'goethe/core']
  expect(names.filter(isPublic)).toEqual(['@goethe/core decide', 'goethe/core'])
})
