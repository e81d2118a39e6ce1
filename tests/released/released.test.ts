import { expect, test } from 'vitest'
import { Output } from '../../packages/cli/src/output/output.js'
import { program } from '../../packages/cli/src/program.js'
import { startTestServer } from '../../packages/server/tests-support/test-server.js'
import { root } from '../../scripts/support/run.mjs'
import { promisesOfCommand } from './command-line.js'
import { exportedNames, isPublic } from './exported-names.js'
import { promisesOfOpenApi } from './http-api.js'
import { brokenIn } from './lists.js'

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
