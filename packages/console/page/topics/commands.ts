/** The same read as a program or a terminal would do it. */
import { type EventRead, eventsPath } from './event-filter.js'
import { positionCode } from './position-code.js'

const limit = 100

/** `origin` is where the server is, as the browser knows it. */
export function curlCommand(read: EventRead, origin: string, hasToken: boolean): string {
  const token = hasToken ? ` -H "Authorization: Bearer $GOETHE_TOKEN"` : ''
  return `curl${token} ${quoted(`${origin}/${eventsPath(read, limit)}`)}`
}

export function goetheCommand(read: EventRead): string {
  const { topic, prefix, type, tags, since, until, start, order } = read
  const words = [
    'goethe read',
    quoted(topic ?? `${prefix ?? ''}*`),
    ...option('--type', type),
    ...tags.flatMap((tag) => option('--tag', tag)),
    ...option('--since', since),
    ...option('--until', until),
    ...option('--from', start),
    order === 'newest' ? '--reverse' : '',
    `--limit ${limit}`,
  ]
  return words.filter((word) => word !== '').join(' ')
}

export function typeScriptCode(read: EventRead): string {
  const { topic, prefix, type, tags, since, until, start, order } = read
  const topics =
    prefix === undefined ? JSON.stringify(topic ?? '*') : `{ prefix: ${JSON.stringify(prefix)} }`
  const match = [
    type === undefined ? '' : `types: [${JSON.stringify(type)}]`,
    tags.length === 0 ? '' : `tags: ${JSON.stringify(tags)}`,
  ].filter((part) => part !== '')
  const options = [
    match.length === 0 ? '' : `match: { ${match.join(', ')} }`,
    ...Object.entries({ since, until, from: start }).map(([name, text]) =>
      text === undefined ? '' : `${name}: ${positionCode(text)}`,
    ),
    order === 'newest' ? 'reverse: true' : '',
    `limit: ${limit}`,
  ].filter((part) => part !== '')
  return `for await (const event of log.read(${topics}, { ${options.join(', ')} })) {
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
