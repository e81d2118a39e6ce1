import { describe, expect, test } from 'vitest'
import { defaultServer } from './default-server.js'
import { placeOf } from './log-place.js'

describe('the choice of the log', () => {
  test('options name a directory or a server', () => {
    expect(placeOf({ data: 'here' }, {})).toEqual({ type: 'directory', directory: 'here' })
    expect(placeOf({ server: 'there' }, {})).toMatchObject({ type: 'server', address: 'there' })
  })

  test('options override the environment', () => {
    const environment = { GOETHE_DATA: 'other', GOETHE_SERVER: 'elsewhere' }
    expect(placeOf({ data: 'here' }, environment)).toMatchObject({ directory: 'here' })
    expect(placeOf({ server: 'there' }, environment)).toMatchObject({ address: 'there' })
  })

  test('the default is the server on this machine', () => {
    expect(placeOf({}, {})).toEqual({
      type: 'server',
      address: defaultServer,
      isDefault: true,
      token: undefined,
      tls: undefined,
    })
  })

  test('a directory and a server at the same time are refused', () => {
    expect(() => placeOf({ data: 'a', server: 'b' }, {})).toThrow(
      '--data and --server are both set',
    )
    expect(() => placeOf({}, { GOETHE_DATA: 'a', GOETHE_SERVER: 'b' })).toThrow('GOETHE_DATA and')
  })

  test('an option or a variable names a database and its schema', () => {
    const url = 'postgres://db/shop'
    const environment = { GOETHE_POSTGRES: url, GOETHE_POSTGRES_SCHEMA: 'a' }
    expect(placeOf({ postgres: url }, { GOETHE_DATA: 'x' })).toEqual({
      type: 'postgres',
      url,
      schema: 'goethe',
    })
    expect(placeOf({}, environment)).toEqual({ type: 'postgres', url, schema: 'a' })
    expect(placeOf({ postgresSchema: 'b' }, environment)).toMatchObject({ url, schema: 'b' })
    expect(placeOf({ data: 'here' }, environment)).toMatchObject({ directory: 'here' })
  })

  test.each([
    [{ postgres: 'postgres://db', data: 'a' }, '--data and --postgres are both set'],
    [{ postgres: 'postgres://db', tlsCa: 'ca.pem' }, 'apply only to a Goethe server'],
    [{ postgresSchema: 'a' }, '--postgres-schema needs a database'],
    [{ data: 'postgres://db' }, '--data cannot be the address of a database'],
    [{ server: 'postgresql://db' }, '--server cannot be the address of a database'],
  ])('%j is refused', (options, message) => {
    expect(() => placeOf(options, {})).toThrow(message)
  })

  test.each(['GOETHE_DATA', 'GOETHE_POSTGRES', 'GOETHE_SERVER'])(
    'an empty %s is refused, unless something else names the log',
    (name) => {
      expect(() => placeOf({}, { [name]: '' })).toThrow(`${name} is empty`)
      expect(placeOf({ data: 'here' }, { [name]: '' })).toMatchObject({ directory: 'here' })
      const other = name === 'GOETHE_DATA' ? 'GOETHE_SERVER' : 'GOETHE_DATA'
      expect(Object.values(placeOf({}, { [name]: '', [other]: 'there' }))).toContain('there')
    },
  )

  test('an empty GOETHE_POSTGRES_SCHEMA is refused only if it would choose the schema', () => {
    const [postgres, environment] = ['postgres://db/shop', { GOETHE_POSTGRES_SCHEMA: '' }]
    expect(() => placeOf({ postgres }, environment)).toThrow('GOETHE_POSTGRES_SCHEMA is empty')
    expect(placeOf({ postgres, postgresSchema: 'a' }, environment)).toMatchObject({ schema: 'a' })
    expect(placeOf({ data: 'here' }, environment)).toMatchObject({ directory: 'here' })
  })

  test('GOETHE_TLS is on or off, and any other value is refused', () => {
    for (const GOETHE_TLS of ['1', 'true', 'yes', 'ON'])
      expect(placeOf({}, { GOETHE_TLS })).toHaveProperty('tls', {})
    for (const GOETHE_TLS of ['0', 'false', 'no', 'OFF', ''])
      expect(placeOf({}, { GOETHE_TLS })).toHaveProperty('tls', undefined)
    expect(() => placeOf({}, { GOETHE_TLS: 'require' })).toThrow('must be true or false')
  })

  test('a CA certificate or --tls turns on encryption', () => {
    expect(placeOf({ tlsCa: 'ca.pem' }, {})).toMatchObject({ tls: { ca: 'ca.pem' } })
    expect(placeOf({ tls: true }, {})).toMatchObject({ tls: {} })
    expect(placeOf({}, { GOETHE_TLS: '1', GOETHE_TOKEN: 't' })).toMatchObject({
      tls: {},
      token: 't',
    })
  })
})
