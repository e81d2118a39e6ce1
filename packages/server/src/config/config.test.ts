import { homedir } from 'node:os'
import { join } from 'node:path'
import { describe, expect, test } from 'vitest'
import { parse } from 'yaml'
import { hashToken } from '../auth/tokens.js'
import { valueOf } from './config.js'
import { readConfig } from './read-config.js'
import { configWarnings } from './config-check.js'
import { ConfigError } from './config-error.js'
import { printConfig } from './config-print.js'
import { settings } from './config-settings.js'
import type { ConfigSources } from './config-sources.js'
import { expectationOf } from './config-value.js'

const grants = [{ topics: '*', rights: ['read'] }]
const token = { name: 'till', sha256: 'a'.repeat(64), grants }
const file = (text: string) => ({ path: 'goethe.yaml', text })

function problemsOf(sources: ConfigSources): readonly string[] {
  try {
    readConfig(sources)
  } catch (error) {
    if (error instanceof ConfigError) return error.problems
    throw error
  }
  return []
}

describe('readConfig', () => {
  test('settings without a value have their defaults', () => {
    const config = readConfig()
    for (const { key, default: fallback } of settings()) {
      expect([key, valueOf(config, key)]).toEqual([key, fallback])
    }
    expect(config.grpc).toEqual({ host: '127.0.0.1', port: 1337 })
    expect(config.limits.messageBytesMax).toBe(64 * 1024 * 1024)
  })

  test('flags override the environment, which overrides the file', () => {
    const text = 'grpc: { port: 1, host: localhost }\nhttp: { port: 3 }'
    const env = { GOETHE_GRPC_PORT: '11', GOETHE_HTTP_PORT: '12', PATH: '/bin' }
    const config = readConfig({ file: file(text), env, flags: { 'grpc-port': '21' } })
    expect([config.grpc, config.http.port]).toEqual([{ host: 'localhost', port: 21 }, 12])
  })

  test('a flag is known by its name, its key, and the name that option parsers give it', () => {
    for (const name of ['grpc-port', '--grpc-port', 'grpc.port', 'grpcPort']) {
      expect(readConfig({ flags: { [name]: '7' } }).grpc.port).toBe(7)
    }
  })

  test('a file is YAML or JSON, and may be empty', () => {
    const json = JSON.stringify({ legacy: false, auth: { tokens: [token] } })
    expect(readConfig({ file: file(json) })).toMatchObject({
      legacy: false,
      auth: { tokens: [token] },
    })
    expect(readConfig({ file: file('# nothing yet\ngrpc:\n') })).toEqual(readConfig())
  })

  test('sizes and durations may have units', () => {
    const config = readConfig({
      file: file('eventBytesMax: 1 MiB\nkeepalive: { timeMs: 20s }'),
      flags: { 'disk-reserve-bytes': '1.5GiB', 'shutdown-deadline-ms': 0 },
    })
    expect(config).toMatchObject({
      eventBytesMax: 1024 * 1024,
      keepalive: { timeMs: 20_000 },
      disk: { reserveBytes: 1.5 * 1024 ** 3 },
      shutdown: { deadlineMs: 0 },
    })
  })

  test('sizes and durations have the same notation as on the command line', () => {
    const text =
      'eventBytesMax: 8MB\nqueueBytesMax: 64Mi\nkeepalive: { timeMs: 1m30s, idleMs: PT5M }'
    expect(readConfig({ file: file(text), env: { GOETHE_INDEX_INTERVAL: '60min' } })).toMatchObject(
      {
        eventBytesMax: 8_000_000,
        queueBytesMax: 64 * 1024 ** 2,
        keepalive: { timeMs: 90_000, idleMs: 300_000 },
        index: { interval: '1h' },
      },
    )
  })

  test('a path that begins with ~ is in the home directory', () => {
    const config = readConfig({
      file: file('data: ~/log'),
      env: { GOETHE_TLS_CERT: '~/a.pem', GOETHE_TLS_KEY: 'b' },
    })
    expect(config.data).toBe(join(homedir(), 'log'))
    expect(config.tls.cert).toBe(join(homedir(), 'a.pem'))
    expect(problemsOf({ file: file('data: ~ada/log') })).toHaveLength(1)
  })

  test('variables that Kubernetes sets for a service called goethe are not settings', () => {
    const env = {
      GOETHE_SERVICE_HOST: '10.0.0.1',
      GOETHE_SERVICE_PORT_GRPC: '1337',
      GOETHE_PORT: 'tcp://10.0.0.1:1337',
      GOETHE_PORT_1337_TCP_ADDR: '10.0.0.1',
      GOETHE_HTTP_PORT: 'tcp://10.0.0.1:1338',
    }
    expect(readConfig({ env }).http.port).toBe(1338)
  })

  test('variables of other programs are ignored', () => {
    expect(readConfig({ env: { GOETHE_TOKEN: 'x' }, otherEnv: ['GOETHE_TOKEN'] })).toBeDefined()
    expect(readConfig({ env: { GOETHE_TEST_SEED: '1' } })).toBeDefined()
  })

  test.each<[string, ConfigSources, string]>([
    [
      'an unknown key of the file',
      { file: file('grpc:\n  prot: 1') },
      "There is no setting 'grpc.prot' in goethe.yaml:2; did you mean 'grpc.port'?",
    ],
    [
      'an unknown flag',
      { flags: { 'grpc-prot': 1 } },
      'There is no flag --grpc-prot; did you mean --grpc-port?',
    ],
    [
      'an unknown variable',
      { env: { GOETHE_GRPC_PROT: '1' } },
      'There is no variable GOETHE_GRPC_PROT; did you mean GOETHE_GRPC_PORT?',
    ],
    [
      'what is like nothing that is known',
      { flags: { zookeeper: 1 } },
      'There is no flag --zookeeper',
    ],
    [
      'a wrong flag',
      { flags: { 'grpc-port': 'abc' } },
      "--grpc-port is 'abc', but should be a port from 1 to 65535, or 0 for any free one; its default is 1337",
    ],
    [
      'a wrong variable',
      { env: { GOETHE_DURABILITY: 'disk' } },
      "GOETHE_DURABILITY is 'disk', but should be one of fsync, os, bucket",
    ],
    [
      'a wrong value in the file',
      { file: file('legacy: maybe') },
      "'legacy' in goethe.yaml:1 is 'maybe', but should be true or false",
    ],
    [
      'a size without sense',
      { flags: { 'event-bytes-max': '2 TiB' } },
      "--event-bytes-max is '2 TiB', but should be a number of bytes from 1 to 1 GiB, such as 65536 or '64 MiB'",
    ],
    [
      'a time without sense',
      { flags: { 'disk-check-interval-ms': '1ms' } },
      "--disk-check-interval-ms is '1ms', but should be a time from 10ms to 1h, in milliseconds or such as '500ms', '10s' or '5m'",
    ],
    [
      'a value where others lie',
      { file: file('grpc: 1337') },
      "'grpc' in goethe.yaml:1 has no value of its own; it contains grpc.host, grpc.port",
    ],
    [
      'a file of another kind',
      { file: file('- a') },
      'goethe.yaml contains no settings; it must be an object such as { grpc: { port: 1337 } }',
    ],
    [
      'an unknown key of a token',
      { flags: { 'auth-tokens': JSON.stringify([{ ...token, right: [] }]) } },
      "--auth-tokens at [0] has an unknown key 'right' (there are name, sha256, grants)",
    ],
    [
      'a token itself instead of its hash',
      { file: file(JSON.stringify({ auth: { tokens: [{ ...token, sha256: 'secret' }] } })) },
      "'auth.tokens' in goethe.yaml:1 at [0].sha256 is a text, but should be the SHA-256 of the token, 64 hexadecimal digits; the setting is a list of { name, sha256, grants: [{ topics, rights }] }",
    ],
    [
      'a right that there is not',
      {
        flags: {
          'auth-tokens': [{ ...token, grants: [{ topics: '*', rights: ['write'] }] }],
        },
      },
      "--auth-tokens at [0].grants[0].rights[0] is 'write', but should be one of read, append, consume, admin; the setting is a list of { name, sha256, grants: [{ topics, rights }] }",
    ],
    [
      'a token without grants',
      { flags: { 'auth-tokens': [{ name: 'till', sha256: 'a'.repeat(64) }] } },
      '--auth-tokens at [0].grants is missing, but should be a list; the setting is a list of { name, sha256, grants: [{ topics, rights }] }',
    ],
    [
      'an origin with a path',
      { file: file('http:\n  allowedOrigins: [https://a.example, https://b.example/]') },
      "'http.allowedOrigins' in goethe.yaml:2 has 'https://b.example/', but should be a list of origins, each a scheme and a host without a path, such as 'https://app.example.com', or '*' for all",
    ],
    [
      'a certificate without its key',
      { flags: { 'tls-cert': 'a.pem' } },
      'tls.cert is set without tls.key: TLS needs both',
    ],
    [
      'a client certificate that nothing checks',
      { flags: { 'tls-require-client-cert': true } },
      'tls.requireClientCert is set without tls.clientCa: the server cannot verify client certificates',
    ],
    [
      'two services on one port',
      { flags: { 'http-port': 1337 } },
      'grpc.port and http.port are both 1337: use different ports',
    ],
    [
      'events that no message could hold',
      { flags: { 'event-bytes-max': '64 MiB' } },
      'eventBytesMax is 64 MiB, but limits.messageBytesMax (64 MiB) must be at least 1 KiB larger',
    ],
  ])('%s gets a sentence', (_, sources, sentence) => {
    expect(problemsOf(sources)).toEqual([sentence])
  })

  test.each([
    ['auth:\n  tokens: []\nlegacy: true\nauth:\n  jwt:\n', "'auth' appears twice", 'lines 1 and 4'],
    ['grpc:\n  port: 1\n  port: 2\n', "'grpc.port' appears twice", 'lines 2 and 3'],
  ])('a key that appears twice in the file is named with both lines (%j)', (text, name, places) => {
    const problems = problemsOf({ file: file(text) })
    expect(problems).toHaveLength(1)
    expect(problems[0]).toContain(`${name} in goethe.yaml, in ${places}`)
  })

  test('a file that is not YAML is refused', () => {
    expect(problemsOf({ file: file('a: [') })[0]).toContain('goethe.yaml is neither YAML nor JSON')
  })

  test('all problems are reported at once', () => {
    expect(problemsOf({ flags: { 'grpc-port': -1, insecure: 'x', nothing: 1 } })).toHaveLength(3)
  })
})

describe('a setting that could never have an effect is refused', () => {
  const other = { ...token, name: 'other' }
  const [x, y] = [
    { subject: 'x', grants },
    { subject: 'x', grants: [] },
  ]
  const tls = { 'tls-cert': 'a', 'tls-key': 'b', 'tls-client-ca': 'c' }
  const withTopics = (topics: string) => ({ ...token, grants: [{ topics, rights: ['read'] }] })

  test.each<[string, Record<string, unknown>, string]>([
    ['a second token with the same hash', { 'auth-tokens': [token, other] }, 'auth.tokens[1] has'],
    [
      'a hash that differs in upper case only',
      { 'auth-tokens': [token, { ...other, sha256: 'A'.repeat(64) }] },
      'auth.tokens[1] has the same sha256 as auth.tokens[0]',
    ],
    [
      'the hash of an empty text',
      { 'auth-tokens': [{ ...token, sha256: hashToken('') }] },
      'auth.tokens[0].sha256 is the hash of an empty text',
    ],
    [
      'a second certificate with the same subject',
      { ...tls, 'auth-certificates': [x, y] },
      'auth.certificates[1] has the same subject as auth.certificates[0]',
    ],
    [
      'a topic that no topic can be called',
      { 'auth-tokens': [withTopics('own:1')] },
      'auth.tokens[0].grants[0].topics is "own:1", which no topic can match',
    ],
    [
      'a prefix that no topic can have',
      { 'auth-tokens': [withTopics('own:*')] },
      'auth.tokens[0].grants[0].topics is "own:*", which no topic can match',
    ],
    [
      'an origin with a pattern in it',
      { 'http-allowed-origins': 'https://*.example.com' },
      'but should be a list of origins',
    ],
    [
      'an allowed host with a port',
      { 'http-allowed-hosts': 'log.example.com:1338' },
      'but should be a list of host names without a port',
    ],
    [
      'an origin that no web page has',
      { 'http-allowed-origins': 'ftp://example.com' },
      'but should be a list of origins',
    ],
  ])('%s', (_, flags, sentence) => {
    const problems = problemsOf({ flags })
    expect(problems).toHaveLength(1)
    expect(problems[0]).toContain(sentence)
  })

  test('a warning says that an unused tls.clientCa has no effect', () => {
    const warnings = (flags: Record<string, unknown>) =>
      configWarnings(readConfig({ flags: { ...tls, ...flags } }))
    expect(warnings({})).toEqual([expect.stringContaining('tls.clientCa has no effect')])
    expect(warnings({ 'tls-require-client-cert': true })).toEqual([])
    expect(warnings({ 'auth-certificates': [x] })).toEqual([])
  })

  test('two tokens with the same name belong to one caller', () => {
    const tokens = [token, { ...token, sha256: 'b'.repeat(64) }]
    expect(problemsOf({ flags: { 'auth-tokens': tokens } })).toEqual([])
  })
})

describe('a server that other machines can reach', () => {
  const reached = { 'grpc-host': '0.0.0.0' }
  const tls = { 'tls-cert': 'a', 'tls-key': 'b' }
  const auth = { 'auth-tokens': [token] }

  test('is refused without TLS and authentication', () => {
    const [problem] = problemsOf({ flags: reached })
    expect(problem).toContain('grpc.host 0.0.0.0 can be reached from other machines')
    expect(problem).toContain('without TLS')
    expect(problem).toContain('without authentication')
    expect(problemsOf({ flags: { ...reached, ...tls } })).toHaveLength(1)
    expect(problemsOf({ flags: { ...reached, ...auth } })).toHaveLength(1)
  })

  test('is accepted with both, or with insecure: true', () => {
    expect(problemsOf({ flags: { ...reached, ...tls, ...auth } })).toEqual([])
    expect(problemsOf({ flags: { ...reached, insecure: true } })).toEqual([])
  })

  test.each(['127.0.0.1', '127.1.2.3', 'localhost', '::1'])(
    '%s cannot be reached by others',
    (host) => {
      expect(problemsOf({ flags: { 'grpc-host': host, 'http-host': host } })).toEqual([])
    },
  )
})

describe('printConfig', () => {
  test('prints a file that gives the same configuration', () => {
    const config = readConfig({
      flags: {
        'disk-reserve-bytes': 1000,
        'http-allowed-origins': 'https://a.example',
        legacy: false,
      },
      file: file('tls: { cert: "a: #b.pem", key: k }'),
    })
    expect(readConfig({ file: file(printConfig(config)) })).toEqual(config)
  })

  test('explains each setting and shows no secret', () => {
    const text = printConfig(readConfig({ flags: { 'auth-tokens': [token] } }))
    expect(text).not.toContain(token.sha256)
    expect(parse(text)).toMatchObject({
      auth: { tokens: [{ name: 'till', sha256: '(not shown)' }] },
    })
    const plain = text.replaceAll(/\n\s*# /g, ' ')
    for (const { description } of settings()) expect(plain).toContain(description)
    expect(Math.max(...text.split('\n').map((line) => line.length))).toBeLessThanOrEqual(100)
  })
})

describe('settings', () => {
  test('each has unique names, a description and an expectation', () => {
    const all = settings()
    for (const name of ['key', 'flag', 'env'] as const) {
      expect(new Set(all.map((setting) => setting[name])).size).toBe(all.length)
    }
    for (const { kind, description } of all) {
      expect(description).toMatch(/^[A-Z].*\.$/)
      expect(expectationOf(kind)).not.toBe('')
    }
  })

  test('their names follow the rules for flags and variables', () => {
    const names = settings().map(({ key, flag, env }) => [key, flag, env])
    expect(names).toContainEqual([
      'keepalive.handshakeTimeoutMs',
      '--keepalive-handshake-timeout-ms',
      'GOETHE_KEEPALIVE_HANDSHAKE_TIMEOUT_MS',
    ])
  })
})
