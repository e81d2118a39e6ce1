import type { EventAttributes } from '@goethe/core/internal/api'
import { checkAppend } from '@goethe/core/internal/append'
import { isJson, lostNumberOfJson } from '@goethe/protocol/text'
import { type Command, InvalidArgumentError, Option } from 'commander'
import { checked, parseTag, parseType } from './event-label.js'
import { once, repeatable } from './repeatable.js'
import { Failure } from '../output/failure.js'
import { exitCode } from '../output/exit-code.js'

/** Options that give all appended events the same type, tags and metadata. */
export interface AttributeOptions {
  type?: string
  tag?: string[]
  /** Each element has a name, an equals sign and a value. */
  meta?: string[]
  /** A JSON object. */
  metadata?: string
}

/** The heading of these options in --help. */
export const attributesHeading = 'Type, tags and metadata:'

/** Adds --type, --tag, --meta and --metadata to a command that appends. */
export function withAttributeOptions(command: Command): Command {
  const options = [
    new Option('--type <type>', 'type of the events, such as OrderPlaced').argParser(
      once(parseType),
    ),
    new Option(
      '--tag <tag>',
      'what the events are about, such as order:17; repeat it for several tags',
    ).argParser(repeatable(parseTag)),
    new Option(
      '--meta <name=value>',
      'text in the metadata, such as user=anna; repeat it for several',
    ).argParser(repeatable(parseMember)),
    new Option('--metadata <json>', 'metadata as a JSON object').argParser(once(parseMetadata)),
  ]
  for (const option of options) command.addOption(option.helpGroup(attributesHeading))
  return command
}

/**
 * Returns the attributes that the options name, or undefined without such an option. Throws if the
 * log would refuse them.
 */
export function attributesOfOptions(options: AttributeOptions): EventAttributes | undefined {
  const { type, tag: tags, meta = [], metadata: json } = options
  const members = new Map(Object.entries(JSON.parse(json ?? '{}') as object))
  for (const text of meta) {
    const [name, value] = memberOf(text)
    if (members.has(name)) {
      throw new Failure(`The metadata has the name '${name}' twice: leave out one of them`, {
        exitCode: exitCode.wrongUsage,
      })
    }
    members.set(name, value)
  }
  const hasMetadata = json !== undefined || meta.length > 0
  const metadata = hasMetadata ? Object.fromEntries(members) : undefined
  return checkAppend('', { type, tags, metadata }, undefined).attributes?.[0]
}

function parseMember(text: string): string {
  if (text.indexOf('=') > 0) return text
  throw new InvalidArgumentError(
    text.startsWith('{')
      ? 'It must be name=value. For a JSON object, use --metadata.'
      : 'It must be name=value, such as user=anna.',
  )
}

function memberOf(text: string): [name: string, value: string] {
  const end = text.indexOf('=')
  return [text.slice(0, end), text.slice(end + 1)]
}

function parseMetadata(text: string): string {
  if (!isJson(text) || !/^\s*\{/.test(text)) {
    throw new InvalidArgumentError(
      `It must be a JSON object in quotes, such as '{"user":"anna"}'. For text, use --meta user=anna.`,
    )
  }
  const lost = lostNumberOfJson(text)
  if (lost !== undefined) {
    throw new InvalidArgumentError(
      `The number ${lost} would lose digits. Write it as text: "${lost}".`,
    )
  }
  checked(() => checkAppend('', { metadata: JSON.parse(text) as object }, undefined))
  return text
}
