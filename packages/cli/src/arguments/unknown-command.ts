import { nearest } from '@goethe/core/internal/api'
import type { Command } from 'commander'

/** Maps commands of other programs to the equivalent command of this one. */
const elsewhere = new Map([
  ['cat', 'read'],
  ['tail', 'read --follow'],
  ['list', 'topics'],
  ['ls', 'topics'],
  ['publish', 'append'],
  ['produce', 'append'],
  ['subscribe', 'consume'],
])

/**
 * Commands that remove something. They are never suggested, so that a typing error cannot lead to
 * them.
 */
const removing = new Set(['delete', 'expire', 'recover', 'remove', 'restore', 'retention', 'trim'])

/** Answers an unknown command with a suggestion of the one that was probably meant. */
export function explainUnknownCommands(group: Command): void {
  group.on('command:*', ([name = '']: string[]) => {
    const names = group.commands.map((command) => command.name())
    const isTop = group.parent === null
    const suggestion =
      (isTop ? elsewhere.get(name) : undefined) ??
      nearest(
        name,
        names.filter((known) => !removing.has(known)),
      )
    const hint = suggestion === undefined ? '' : `\n(Did you mean ${suggestion}?)`
    group.error(`error: unknown command '${name}'${hint}`, { code: 'commander.unknownCommand' })
  })
}
