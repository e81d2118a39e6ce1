/** The options that say how the records of an input become events. */
import { decimalMarks, namedField } from '@goethe/input'
import { type Command, InvalidArgumentError, Option } from 'commander'
import { attributesHeading, withAttributeOptions } from './attribute-options.js'
import { repeatable } from './repeatable.js'

/** Adds the options for data, numbers, keys, type, tags and metadata to a command that appends. */
export function withEventOptions(command: Command): Command {
  command
    .option(
      '--data-field <field>',
      'field or column that becomes the payload (default: the whole line or row)',
    )
    .option(
      '--data-as-text',
      'a string in --data-field is the payload itself, without quotation marks',
    )
    .option(
      '--number-field <field>',
      'field or column whose text becomes a number, or null if it is empty; repeat it for several',
      repeatable(String),
    )
    .addOption(
      new Option(
        '--decimal-mark <mark>',
        'decimal mark in those fields; a number with two readings, such as 1,250, needs it',
      ).choices(decimalMarks),
    )
    .option(
      '--key-field <field>',
      'field or column that identifies a row: skip it if its topic has that key; repeat it for a key of several',
      repeatable(String),
    )
  return withAttributeFieldOptions(withAttributeOptions(command))
}

/** Adds --type-field, --tag-field and --meta-field to a command that appends. */
function withAttributeFieldOptions(command: Command): Command {
  const options = [
    new Option('--type-field <field>', 'JSON field or column that contains the type'),
    new Option(
      '--tag-field <field>',
      'field that becomes a tag: customer makes customer:4, and buyer=customer makes buyer:4; ' +
        'repeat it for several',
    ).argParser(repeatable(parseField)),
    new Option(
      '--meta-field <field>',
      'field that is copied to the metadata; repeat it for several',
    ).argParser(repeatable(parseField)),
  ]
  for (const option of options) command.addOption(option.helpGroup(attributesHeading))
  return command
}

function parseField(text: string): string {
  if (namedField(text).path !== '') return text
  throw new InvalidArgumentError('It must be a field, or name=field.')
}
