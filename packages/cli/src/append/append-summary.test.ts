import { PassThrough } from 'node:stream'
import { GoetheError } from '@goethe/core'
import type { Appended } from '@goethe/input'
import { Command } from 'commander'
import { expect, test } from 'vitest'
import { tellBrokenOff } from './append-summary.js'
import { Ending } from '../ending.js'
import { Output } from '../output/output.js'
import type { Shell } from '../shell.js'

test('the command to continue with also counts the events that were skipped before', async () => {
  const text = await told(new Error('no room'), ['orders', '--lines', 'a b.csv', '--skip', '10'])
  expect(text).toMatch(/^5 events appended; .* up to its event 15\n.*\n {2}goethe append orders/)
  expect(text).toContain("--lines 'a b.csv' --skip 15\n")
})

test('after an interrupted pipe, there is no command to continue with', async () => {
  expect(await told(new Ending('Ended by Ctrl-C', 130), ['orders'])).toBe(
    '5 events appended; the input is stored up to its event 5\n',
  )
})

test('an unknown outcome has to be checked first', async () => {
  const error = new GoetheError('GOETHE_OUTCOME_UNKNOWN', 'The leader was lost')
  expect(await told(error, ['orders'])).toContain('compare the last event of the log')
})

/** Returns what an append of five events that ends with an error prints to standard error. */
async function told(error: Error, args: readonly string[]): Promise<string> {
  const command = new Command('append')
    .argument('[topic]')
    .option('--lines <path>')
    .option('--skip <count>')
    .action(() => undefined)
  command.parse(args, { from: 'user' })
  const stderr = new PassThrough()
  const shell = { notes: new Output(stderr, {}) } as Shell
  const passed = { records: Number(command.getOptionValue('skip') ?? 0), leftOut: 0 }
  const appended = { count: 5 } as Appended
  await tellBrokenOff(shell, appended, { error, command, passed, input: 'the input' })
  return String(stderr.read())
}
