/** Collects the values of settings from their sources, and decides which one applies. */
import { nearest } from '@goethe/core/internal/api'
import { LineCounter, isMap, parseDocument } from 'yaml'
import { type Setting, settings } from './config-settings.js'
import { repeatedKeys } from './repeated-keys.js'

export interface ConfigSources {
  /**
   * Values by flag (`grpc-port`), by key (`grpc.port`) or as an option parser names it
   * (`grpcPort`).
   */
  flags?: Readonly<Record<string, unknown>> | undefined
  /** Environment variables; those with the prefix GOETHE_ are settings. */
  env?: Readonly<Record<string, string | undefined>> | undefined
  /** A file in YAML or JSON. */
  file?: { path: string; text: string } | undefined
  /** An object with the structure of such a file. It takes priority only over the file. */
  settings?: object | undefined
  /** Variables with the prefix GOETHE_ that belong to other programs, such as a client. */
  otherEnv?: readonly string[] | undefined
}

/** A value for a setting with its source: a flag, a variable, or a key of the file. */
interface RawValue {
  value: unknown
  source: string
}

/** Returns the value that applies to each setting that has one. */
export function rawValues(sources: ConfigSources): {
  values: Map<string, RawValue>
  problems: string[]
} {
  const table = settings()
  const problems: string[] = []
  // Later ones win.
  const values = new Map([
    ...fileValues(table, sources.file, problems),
    ...objectValues(table, sources.settings ?? {}, () => 'the settings', problems),
    ...envValues(table, sources.env ?? {}, sources.otherEnv ?? [], problems),
    ...flagValues(table, sources.flags ?? {}, problems),
  ])
  return { values, problems }
}

type Found = [key: string, raw: RawValue][]

function flagValues(
  table: readonly Setting[],
  flags: Readonly<Record<string, unknown>>,
  problems: string[],
): Found {
  const found: Found = []
  for (const [name, value] of Object.entries(flags)) {
    if (value === undefined) continue
    const setting = table.find(({ flag, key }) => key === name || plain(flag) === plain(name))
    if (setting !== undefined) found.push([setting.key, { value, source: setting.flag }])
    else {
      const flag = `--${name.replace(/^--/, '')}`
      problems.push(
        unknown(
          'flag',
          flag,
          table.map((one) => one.flag),
        ),
      )
    }
  }
  return found
}

/**
 * Kubernetes sets variables of this kind for each service in every container. For a service called
 * goethe they start with GOETHE_, but are not settings.
 */
const serviceVariable = /_SERVICE_(HOST|PORT)(_|$)|_PORT_\d+_(TCP|UDP|SCTP)(_|$)/
const serviceAddress = /^(tcp|udp|sctp):\/\//

function envValues(
  table: readonly Setting[],
  env: Readonly<Record<string, string | undefined>>,
  others: readonly string[],
  problems: string[],
): Found {
  const found: Found = []
  for (const [name, value] of Object.entries(env)) {
    if (!name.startsWith('GOETHE_') || value === undefined) continue
    if (name === 'GOETHE_CONFIG' || others.includes(name)) continue
    // Core reads this one itself, in every kind of process.
    if (name === 'GOETHE_SILENCE_WARNINGS') continue
    // Variables for Goethe's own tests also reach the servers that the tests start.
    if (name.startsWith('GOETHE_TEST_')) continue
    if (serviceVariable.test(name) || serviceAddress.test(value)) continue
    const setting = table.find((one) => one.env === name)
    if (setting !== undefined) found.push([setting.key, { value, source: name }])
    else
      problems.push(
        unknown(
          'variable',
          name,
          table.map((one) => one.env),
        ),
      )
  }
  return found
}

function fileValues(
  table: readonly Setting[],
  file: ConfigSources['file'],
  problems: string[],
): Found {
  if (file === undefined) return []
  const lines = new LineCounter()
  const document = parseDocument(file.text, { lineCounter: lines })
  if (document.errors.length > 0) {
    problems.push(...repeatedKeys(document, file.path, lines))
    for (const { code, message } of document.errors) {
      if (code === 'DUPLICATE_KEY') continue
      problems.push(`${file.path} is neither YAML nor JSON: ${message.split('\n')[0]}`)
    }
    return []
  }
  if (document.contents === null) return []
  if (!isMap(document.contents)) {
    problems.push(
      `${file.path} contains no settings; it must be an object such as { grpc: { port: 1337 } }`,
    )
    return []
  }
  const lineOf = (path: readonly string[]): string => {
    const range = (document.getIn(path, true) as { range?: [number] } | undefined)?.range
    return range === undefined ? file.path : `${file.path}:${lines.linePos(range[0]).line}`
  }
  return objectValues(table, document.toJS() as object, lineOf, problems)
}

function objectValues(
  table: readonly Setting[],
  root: object,
  locationOf: (path: readonly string[]) => string,
  problems: string[],
): Found {
  const found: Found = []
  const walk = (object: object, path: readonly string[]): void => {
    for (const [name, value] of Object.entries(object)) {
      if (value === undefined) continue
      const here = [...path, name]
      const key = here.join('.')
      const location = locationOf(here)
      if (table.some((one) => one.key === key)) {
        // Ignores a key without a value, as in a file whose values are commented out.
        if (value !== null) found.push([key, { value, source: `'${key}' in ${location}` }])
      } else if (!table.some((one) => one.key.startsWith(`${key}.`))) {
        problems.push(
          unknown(
            'setting',
            key,
            table.map((one) => one.key),
            location,
          ),
        )
      } else if (typeof value === 'object' && value !== null && !Array.isArray(value)) {
        walk(value, here)
      } else if (value !== null) {
        const inner = table.filter((one) => one.key.startsWith(`${key}.`)).map((one) => one.key)
        problems.push(
          `'${key}' in ${location} has no value of its own; it contains ${inner.join(', ')}`,
        )
      }
    }
  }
  walk(root, [])
  return found
}

function unknown(what: string, name: string, known: readonly string[], location = ''): string {
  const suggestion = nearest(name, known)
  const where = location === '' ? '' : ` in ${location}`
  const hint = suggestion === undefined ? '' : `; did you mean ${quote(suggestion)}?`
  return `There is no ${what} ${quote(name)}${where}${hint}`
}

function quote(name: string): string {
  return /^(--|GOETHE_)/.test(name) ? name : `'${name}'`
}

/** `--grpc-port`, `grpc.port` and `grpcPort` are the same. */
function plain(name: string): string {
  return name.replaceAll(/[^A-Za-z0-9]/g, '').toLowerCase()
}
