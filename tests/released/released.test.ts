import { expect, test } from 'vitest'
import { Output } from '../../packages/cli/src/output/output.js'
import { program } from '../../packages/cli/src/program.js'
import { startTestServer } from '../../packages/server/tests-support/test-server.js'
import { promisesOfCommand } from './command-line.js'
import { promisesOfOpenApi } from './http-api.js'
import { brokenIn } from './lists.js'
import { withoutSteps } from './upgrade-steps.js'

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
  expect(withoutSteps(brokenIn('command-line.txt', present))).toEqual([])
})

test('every released path, parameter and field of the HTTP API still exists', async () => {
  await using server = await startTestServer()
  const { json } = await server.get('/openapi.json')
  const present = promisesOfOpenApi(json as Parameters<typeof promisesOfOpenApi>[0])
  expect(withoutSteps(brokenIn('http-api.txt', present))).toEqual([])
})
