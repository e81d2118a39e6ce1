import { Help } from 'commander'
import { expect, it } from 'vitest'
import { commandTable } from './command-table.js'
import type { Shell } from './shell.js'

it.each(Object.values(commandTable).flat())(
  'the table agrees with $synopsis',
  async ({ load, ...listed }) => {
    const create = await load()
    const command = await create({ environment: {} } as Shell)
    expect(listed).toEqual({
      synopsis: new Help().subcommandTerm(command),
      description: command.description(),
    })
  },
)
