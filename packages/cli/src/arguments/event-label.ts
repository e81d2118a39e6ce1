/** Parses the types and tags of the command line, and catches several of them that were passed as one. */
import { ArgumentError } from '@goethe/core'
import { checkQuery } from '@goethe/core/internal/arguments'
import { type Command, InvalidArgumentError } from 'commander'

/** Parses the type of an event. */
export function parseType(text: string): string {
  // Names in some languages have a comma and a space, as in `Shop.OrderPaid, Shop`.
  if (/^[\w.-]+(,[\w.-]+)+$/.test(text)) {
    throw new InvalidArgumentError('It must be one type. Repeat the option for several.')
  }
  checked(() => checkQuery({ types: [text] }))
  return text
}

/** Parses a tag. */
export function parseTag(text: string): string {
  if (/^[^\s,;:]+:[^\s,;:]+([,; ]+[^\s,;:]+:[^\s,;:]+)+$/.test(text)) {
    throw new InvalidArgumentError('It must be one tag. Repeat the option for several.')
  }
  checked(() => checkQuery({ tags: [text] }))
  return text
}

/**
 * Makes a command refuse `--tag order:17 customer:4`, because the second tag would become the
 * payload of an event.
 */
export function refuseTagLists(command: Command): Command {
  const parseOptions = command.parseOptions.bind(command)
  command.parseOptions = (args) => {
    const tag = args.find((word, index) => followsTag(args, index) && looksLikeTag(word))
    if (tag !== undefined) {
      command.error(
        `error: '${tag}' follows a tag, but would be a payload. If it is a tag, repeat the option ` +
          `before it; if it is a payload, write it directly after the topic`,
        { code: 'commander.invalidArgument' },
      )
    }
    return parseOptions(args)
  }
  return command
}

function followsTag(args: readonly string[], index: number): boolean {
  const isOption = (word = ''): boolean => word === '--tag' || word === '--unless-tag'
  const isWhole = /^--(unless-)?tag=/.test(args[index - 1] ?? '')
  return isWhole || isOption(args[index - 2])
}

/** Whether a word has the usual form of a tag, and not that of a URL, a time or JSON. */
function looksLikeTag(word: string): boolean {
  return /^\p{L}[\p{L}\p{N}_.-]*:(?!\/\/)[^\s"'{}]+$/u.test(word)
}

/** Runs a check of the log, and reports a wrong argument as a usage error of the option. */
export function checked<Value>(check: () => Value): Value {
  try {
    return check()
  } catch (error) {
    throw error instanceof ArgumentError ? new InvalidArgumentError(`${error.message}.`) : error
  }
}
