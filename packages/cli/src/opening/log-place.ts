/** Decides from a command's options and the environment which log it works on. The result is the log's place. */
import { homedir } from 'node:os'
import { pathOfText } from '@goethe/core/internal/arguments'
import { Option } from 'commander'
import { defaultServer } from './default-server.js'
import { Failure } from '../output/failure.js'
import { exitCode } from '../output/exit-code.js'
import type { Environment } from '../shell.js'

/** Where a log is: in a directory on this machine, in PostgreSQL, or on a server. */
export type LogPlace = DirectoryPlace | PostgresPlace | ServerPlace

interface DirectoryPlace {
  type: 'directory'
  directory: string
}

export interface PostgresPlace {
  type: 'postgres'
  /** It may contain a password, so no message may repeat it. */
  url: string
  schema: string
}

export interface ServerPlace {
  type: 'server'
  address: string
  /** True if the user named no server. */
  isDefault: boolean
  token: string | undefined
  /** PEM files. Undefined for a connection without TLS. */
  tls: TlsFiles | undefined
}

/** The paths of PEM files with certificates and keys. */
export interface TlsFiles {
  ca?: string
  cert?: string
  key?: string
}

/** Environment variables for clients. `goethe serve` ignores them. */
export const clientVariables = [
  'GOETHE_SERVER',
  'GOETHE_TOKEN',
  'GOETHE_TLS',
  'GOETHE_TLS_CA',
  'GOETHE_CLIENT_CERT',
  'GOETHE_CLIENT_KEY',
] as const

/** The options that choose the log for a command. */
export interface PlaceOptions {
  data?: string
  postgres?: string
  postgresSchema?: string
  server?: string
  token?: string
  tls?: true
  tlsCa?: string
  tlsCert?: string
  tlsKey?: string
}

const postgresAdvice = 'Pass --postgres postgres://USER@HOST/DATABASE, or set GOETHE_POSTGRES'

const placeVariables = ['GOETHE_DATA', 'GOETHE_POSTGRES', 'GOETHE_SERVER']

const heading = 'Which log:'

/** Returns the options that every command on a log has. */
export function placeOptions(): Option[] {
  return [
    new Option('-d, --data <directory>', 'log directory (GOETHE_DATA)'),
    ...postgresOptions(),
    new Option(
      '-s, --server <address>',
      `server address (GOETHE_SERVER); default: ${defaultServer}`,
    ),
    new Option('--token <token>', 'access token; prefer GOETHE_TOKEN, which ps does not show'),
    new Option('--tls', 'use TLS with the CA certificates of Node.js (GOETHE_TLS=1)'),
    new Option(
      '--tls-ca <file>',
      'use TLS with the CA certificates in this PEM file (GOETHE_TLS_CA)',
    ),
    new Option('--tls-cert <file>', 'client certificate, a PEM file (GOETHE_CLIENT_CERT)'),
    new Option(
      '--tls-key <file>',
      'private key of the client certificate, a PEM file (GOETHE_CLIENT_KEY)',
    ),
  ].map((option) => option.helpGroup(heading))
}

/** Returns the options that name a log in PostgreSQL. */
export function postgresOptions(): Option[] {
  return [
    new Option(
      '--postgres <url>',
      'address of a PostgreSQL database; prefer GOETHE_POSTGRES, which ps does not show',
    ),
    new Option(
      '--postgres-schema <name>',
      'schema of the log in that database (GOETHE_POSTGRES_SCHEMA); default: goethe',
    ),
  ]
}

/** Returns the log that a command should use. Options override the environment. */
export function placeOf(options: PlaceOptions, environment: Environment): LogPlace {
  const chosen =
    onlyOne([
      { type: 'directory', name: '--data', value: options.data },
      { type: 'postgres', name: '--postgres', value: options.postgres },
      { type: 'server', name: '--server', value: options.server },
    ]) ??
    onlyOne([
      { type: 'directory', name: 'GOETHE_DATA', value: pathOf('GOETHE_DATA', environment) },
      { type: 'postgres', name: 'GOETHE_POSTGRES', value: environment['GOETHE_POSTGRES'] },
      { type: 'server', name: 'GOETHE_SERVER', value: environment['GOETHE_SERVER'] },
    ])
  if (chosen?.type === 'postgres') {
    // The user would believe that the connection is encrypted.
    if (options.tls ?? options.tlsCa ?? options.tlsCert ?? options.tlsKey) {
      throw wrongUsage(
        'The TLS options apply only to a Goethe server',
        'For TLS to a database, add ?sslmode=verify-full to its address',
      )
    }
    return { type: 'postgres', url: chosen.value, schema: schemaOf(options, environment) }
  }
  if (options.postgresSchema !== undefined) {
    throw wrongUsage('--postgres-schema needs a database', postgresAdvice)
  }
  if (chosen !== undefined) refuseDatabaseAddress(chosen.name, chosen.value)
  else for (const name of placeVariables) refuseEmptyVariable(name, environment)
  if (chosen?.type === 'directory') return { type: 'directory', directory: chosen.value }
  return {
    type: 'server',
    address: chosen?.value ?? defaultServer,
    isDefault: chosen === undefined,
    token: options.token ?? (environment['GOETHE_TOKEN'] || undefined),
    tls: tlsOf(options, environment),
  }
}

/** As `placeOf`, for a command that works only on a database. */
export function postgresPlaceOf(options: PlaceOptions, environment: Environment): PostgresPlace {
  const postgres = options.postgres ?? (environment['GOETHE_POSTGRES'] || undefined)
  const place = postgres === undefined ? undefined : placeOf({ ...options, postgres }, environment)
  if (place?.type === 'postgres') return place
  throw wrongUsage('The command needs a database', postgresAdvice)
}

export function schemaOf(options: PlaceOptions, environment: Environment): string {
  if (options.postgresSchema !== undefined) return options.postgresSchema
  refuseEmptyVariable('GOETHE_POSTGRES_SCHEMA', environment)
  return environment['GOETHE_POSTGRES_SCHEMA'] ?? 'goethe'
}

/** With an unset variable in `GOETHE_DATA="$DIRECTORY"`, the default would make the command change another log. */
function refuseEmptyVariable(name: string, environment: Environment): void {
  if (environment[name] === '')
    throw wrongUsage(`${name} is empty`, 'Give it a value, or unset it to use the default')
}

/** The error of a command that has no meaning for a log in PostgreSQL. */
export function notForPostgres(command: string, advice: string): Failure {
  return wrongUsage(`goethe ${command} does not apply to a log in PostgreSQL`, advice)
}

/** In the wrong place, the address would put its password into a message, or into the name of a directory. */
export function refuseDatabaseAddress(name: string, value: string): void {
  if (/^postgres(ql)?:\/\//.test(value)) {
    throw wrongUsage(`${name} cannot be the address of a database`, postgresAdvice)
  }
}

/** Returns the path in an environment variable. Expands `~`, because no shell has done so. */
function pathOf(name: string, environment: Environment): string | undefined {
  const text = environment[name]
  if (text === undefined) return undefined
  const path = pathOfText(text, homedir())
  if ('value' in path) return path.value
  throw new Failure(`${name} is '${text}', but should be ${path.expected}`, {
    exitCode: exitCode.wrongUsage,
  })
}

function tlsOf(options: PlaceOptions, environment: Environment): TlsFiles | undefined {
  const ca = options.tlsCa ?? pathOf('GOETHE_TLS_CA', environment)
  const cert = options.tlsCert ?? pathOf('GOETHE_CLIENT_CERT', environment)
  const key = options.tlsKey ?? pathOf('GOETHE_CLIENT_KEY', environment)
  const files = { ...(ca && { ca }), ...(cert && { cert }), ...(key && { key }) }
  const isOn = options.tls ?? isTlsOn(environment['GOETHE_TLS'] ?? '')
  return isOn || Object.keys(files).length > 0 ? files : undefined
}

/** An unknown value must not count as off, because the token would then travel without encryption. */
function isTlsOn(value: string): boolean {
  if (/^(1|true|yes|on)$/i.test(value)) return true
  if (/^(0|false|no|off|)$/i.test(value)) return false
  throw wrongUsage(
    `GOETHE_TLS is '${value}', but must be true or false`,
    'To use TLS, set GOETHE_TLS=true',
  )
}

/** An option or a variable that can name the log. */
interface Choice<Value = string> {
  type: LogPlace['type']
  name: string
  value: Value
}

const nouns = { directory: 'a directory', postgres: 'a database', server: 'a server' } as const

function onlyOne(choices: Choice<string | undefined>[]): Choice | undefined {
  const [first, second] = choices.filter((choice): choice is Choice => Boolean(choice.value))
  if (first === undefined || second === undefined) return first
  const where = first.name.startsWith('--') ? '' : ' in the environment'
  throw wrongUsage(
    `Use either ${nouns[first.type]} or ${nouns[second.type]}: ${first.name} and ${second.name}${where} are both set`,
    'Remove one of them',
  )
}

function wrongUsage(message: string, advice: string): Failure {
  return new Failure(message, { advice, exitCode: exitCode.wrongUsage })
}
