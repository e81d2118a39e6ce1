/** The same read as a program or a terminal would do it. */
import type { LogStatus } from '../server/answers.js'
import { type LimitedRead, eventsPath } from './event-filter.js'
import { positionCode } from './position-code.js'

/** `origin` is where the server is, as the browser knows it. */
export function curlCommand(read: LimitedRead, origin: string, hasToken: boolean): string {
  const token = hasToken ? ` -H "Authorization: Bearer $GOETHE_TOKEN"` : ''
  return `curl${token} ${quoted(`${origin}/${eventsPath(read, read.limit)}`)}`
}

/** The command line reads a name that ends with a star as a prefix. */
export function isCommandTopic({ topic }: LimitedRead): boolean {
  return !topic?.endsWith('*')
}

export function serverOptions(host: string, { port, tls }: NonNullable<LogStatus['grpc']>): string {
  return `--server ${quoted(`goethe://${host}:${port}`)}${tls ? ' --tls' : ''}`
}

/** `logOptions` say where the log is. */
export function goetheCommand(read: LimitedRead, logOptions: string): string {
  const { topic, prefix, type, tags, since, until, start, order, limit } = read
  const topics = topic ?? `${prefix ?? ''}*`
  const looksLikeOption = topics.startsWith('-')
  const words = [
    'goethe read',
    looksLikeOption ? '' : quoted(topics),
    ...option('--type', type),
    ...tags.flatMap((tag) => option('--tag', tag)),
    ...option('--since', since),
    ...option('--until', until),
    ...option('--from', start),
    read.expired ? '--expired' : '',
    order === 'newest' ? '--reverse' : '',
    `--limit ${limit}`,
    logOptions,
    looksLikeOption ? `-- ${quoted(topics)}` : '',
  ]
  return words.filter((word) => word !== '').join(' ')
}

/** Lists a consumer's dead letters in each TOPIC/dead-letters. */
export function lettersCommand(consumer: string, logOptions: string): string {
  return `goethe dead-letters '*' --consumer ${quoted(consumer)} ${logOptions}`
}

export function typeScriptCode(read: LimitedRead): string {
  const { topic, prefix, type, tags, since, until, start, order, limit } = read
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
    read.expired ? 'expired: true' : '',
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

/** A word for a POSIX shell. In zsh, one that begins with `=` would name a program. */
function quoted(text: string): string {
  return /^(?!=)[\w@%+=:,./-]+$/.test(text) ? text : `'${text.replaceAll("'", `'\\''`)}'`
}
