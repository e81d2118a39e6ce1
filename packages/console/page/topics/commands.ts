/** The same read as a program or a terminal would do it. */
import type { EventFilter } from './event-filter.js'
import { eventsPath } from './event-filter.js'
import { positionCode } from './position-code.js'

const limit = 100

/** `origin` is where the server is, as the browser knows it. */
export function curlCommand(filter: EventFilter, origin: string, hasToken: boolean): string {
  const token = hasToken ? ` -H "Authorization: Bearer $GOETHE_TOKEN"` : ''
  return `curl${token} ${quoted(`${origin}/${eventsPath(filter, limit)}`)}`
}

export function goetheCommand({ topic, type, tags, from, to, order }: EventFilter): string {
  const isReverse = order === 'newest'
  const [begin, end] = isReverse ? [to, from] : [from, to]
  const words = [
    'goethe read',
    quoted(topic ?? '*'),
    ...option('--type', type),
    ...tags.flatMap((tag) => option('--tag', tag)),
    ...option('--from', begin),
    ...option('--to', end),
    isReverse ? '--reverse' : '',
    `--limit ${limit}`,
  ]
  return words.filter((word) => word !== '').join(' ')
}

export function typeScriptCode({ topic, type, tags, from, to, order }: EventFilter): string {
  const isReverse = order === 'newest'
  const [begin, end] = isReverse ? [to, from] : [from, to]
  const match = [
    type === undefined ? '' : `types: [${JSON.stringify(type)}]`,
    tags.length === 0 ? '' : `tags: ${JSON.stringify(tags)}`,
  ].filter((part) => part !== '')
  const options = [
    match.length === 0 ? '' : `match: { ${match.join(', ')} }`,
    begin === undefined ? '' : `from: ${positionCode(begin)}`,
    end === undefined ? '' : `to: ${positionCode(end)}`,
    isReverse ? 'reverse: true' : '',
    `limit: ${limit}`,
  ].filter((part) => part !== '')
  return `for await (const event of log.read(${JSON.stringify(topic ?? '*')}, { ${options.join(', ')} })) {
  console.log(event.time, event.text())
}`
}

function option(name: string, value: string | undefined): string[] {
  return value === undefined ? [] : [`${name} ${quoted(value)}`]
}

/** A word for a POSIX shell. */
function quoted(text: string): string {
  return /^[\w@%+=:,./-]+$/.test(text) ? text : `'${text.replaceAll("'", `'\\''`)}'`
}
