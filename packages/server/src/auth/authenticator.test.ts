import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { type ManualClock, manualClock } from '@goethe/core/testing'
import { type CryptoKey, SignJWT, exportJWK, generateKeyPair } from 'jose'
import { afterAll, beforeAll, beforeEach, describe, expect, test } from 'vitest'
import { type AuthConfig, authSchemas } from '../config/config-auth.js'
import { type ClientCertificate, everybody } from '../identity.js'
import { type Authenticate, authenticator } from './authenticator.js'
import { hashToken, newToken } from './tokens.js'

const readAll = [{ topics: '*', rights: ['read' as const] }]
const nothing: AuthConfig = { tokens: [], jwt: undefined, certificates: [] }
const unauthenticated = (message: string) => ({ code: 'GOETHE_UNAUTHENTICATED', message })

function bearer(token: string) {
  return { authorization: `Bearer ${token}` }
}

function certificate(
  CN: string,
  valid_to: string | undefined = 'Jan  1 00:00:00 2100 GMT',
): ClientCertificate {
  return { subject: { CN }, valid_to } as unknown as ClientCertificate
}

describe('without authentication settings', () => {
  test('every caller is `everybody`, whatever it presents', async () => {
    const identify = authenticator(nothing, manualClock())
    expect(await identify(bearer('x'), undefined)).toBe(everybody)
    expect(await identify({}, undefined)).toBe(everybody)
  })
})

describe('tokens and certificates', () => {
  const token = newToken()
  const identify = authenticator(
    {
      ...nothing,
      tokens: [{ name: 'me', sha256: hashToken(token), grants: readAll }],
      certificates: [{ subject: 'billing', grants: readAll }],
    },
    manualClock(),
  )

  test('a token identifies the caller, in any spelling of Bearer', async () => {
    for (const scheme of ['Bearer', 'bearer', 'BEARER ']) {
      const identity = await identify({ authorization: `${scheme} ${token}` }, undefined)
      expect(identity).toEqual({ name: 'token:me', grants: readAll })
    }
  })

  test.each([
    ['Bearer wrong', 'The token is not valid; ask the operator for a valid one'],
    ['Bearer a.b.c', 'The token is not valid; ask the operator for a valid one'],
    [`Basic ${token}`, "The header 'authorization' must be 'Bearer', a space and one token"],
    [token, "The header 'authorization' must be 'Bearer', a space and one token"],
    [
      `Bearer ${token}, Bearer x`,
      "The header 'authorization' must be 'Bearer', a space and one token",
    ],
    ['', "The header 'authorization' must be 'Bearer', a space and one token"],
  ])('%j is refused', async (authorization, message) => {
    await expect(identify({ authorization }, undefined)).rejects.toMatchObject(
      unauthenticated(message),
    )
  })

  test('two headers are refused, even if one of them is valid', async () => {
    const authorization = [`Bearer ${token}`, 'Bearer x']
    await expect(identify({ authorization }, undefined)).rejects.toMatchObject({
      code: 'GOETHE_UNAUTHENTICATED',
    })
  })

  test('a caller without credentials learns which ones the server accepts', async () => {
    await expect(identify({}, undefined)).rejects.toMatchObject(
      unauthenticated(
        "This server requires authentication: pass a token ('authorization: Bearer …') or " +
          'a client certificate',
      ),
    )
  })

  test('a certificate identifies the caller, unless the caller presents an invalid token', async () => {
    expect(await identify({}, certificate('billing'))).toMatchObject({
      name: 'certificate:billing',
    })
    await expect(identify(bearer('x'), certificate('billing'))).rejects.toMatchObject({
      code: 'GOETHE_UNAUTHENTICATED',
    })
  })

  test('a certificate that has expired on an open connection is refused', async () => {
    const clock = manualClock(new Date('2030-01-05T00:00:00Z'))
    const certificates = [{ subject: 'billing', grants: readAll }]
    const byName = authenticator({ ...nothing, certificates }, clock)
    const byTls = authenticator(nothing, clock, { requireClientCert: true })
    const mine = certificate('billing', 'Jan  5 00:00:01 2030 GMT')
    expect(await byName({}, mine)).toMatchObject({
      expiresAtMs: Date.parse('2030-01-05T00:00:01Z'),
    })
    expect(await byTls({}, mine)).toMatchObject({ name: 'everybody' })
    clock.advance(1000)
    const refusal = unauthenticated('The client certificate has expired; renew it')
    for (const known of [byName, byTls]) {
      await expect(known({}, mine)).rejects.toMatchObject(refusal)
      await expect(known({}, certificate('billing', 'never'))).rejects.toMatchObject(refusal)
    }
  })

  test('a certificate with an unknown subject is refused', async () => {
    await expect(identify({}, certificate('somebody'))).rejects.toMatchObject({
      code: 'GOETHE_UNAUTHENTICATED',
    })
  })
})

describe('JSON Web Tokens', () => {
  const issuer = 'https://issuer.test'
  const audience = 'goethe'
  const keySets = createServer((_request, response) => {
    asked++
    response.statusCode = keys.length === 0 ? 500 : 200
    response.end(JSON.stringify({ keys }))
  })
  let asked = 0
  let keys: unknown[] = []
  let privateKey: CryptoKey
  let publicKey: unknown
  let clock: ManualClock
  let identify: Authenticate

  beforeAll(async () => {
    const pair = await generateKeyPair('ES256', { extractable: true })
    privateKey = pair.privateKey
    publicKey = { ...(await exportJWK(pair.publicKey)), kid: 'one', alg: 'ES256' }
    await new Promise<void>((resolve) => keySets.listen(0, '127.0.0.1', resolve))
  })
  afterAll(() => keySets.close())
  beforeEach(() => {
    asked = 0
    keys = [publicKey]
    clock = manualClock()
    identify = authenticator({ ...nothing, jwt: settings() }, clock)
  })

  function settings(changes: object = {}) {
    const { port } = keySets.address() as AddressInfo
    const jwksUrl = `http://127.0.0.1:${port}/`
    return authSchemas().jwt.parse({ issuer, audience, jwksUrl, ...changes })
  }

  function token(
    claims: Record<string, unknown> = {},
    key: CryptoKey | Uint8Array = privateKey,
    alg = 'ES256',
  ): Promise<string> {
    const exp = Number(clock.now() / 1_000_000_000n) + 60
    return new SignJWT({ iss: issuer, aud: audience, sub: 'me', exp, ...claims })
      .setProtectedHeader({ alg, kid: 'one' })
      .sign(key)
  }

  test('name the caller and what it may do', async () => {
    const goethe = [{ topics: 'orders-*', rights: ['read', 'consume'] }]
    expect(await identify(bearer(await token({ goethe })), undefined)).toMatchObject({
      name: 'jwt:me',
      grants: goethe,
    })
  })

  test('may take name and grants from other claims, in addition to the grants of all tokens', async () => {
    const jwt = settings({ nameClaim: 'email', grantsClaim: 'https://x/g', grants: readAll })
    const other = authenticator({ ...nothing, jwt }, clock)
    const grants = [{ topics: 'a', rights: ['append'] }]
    const claims = { email: 'me@x.test', 'https://x/g': grants }
    expect(await other(bearer(await token(claims)), undefined)).toMatchObject({
      name: 'jwt:me@x.test',
      grants: [...readAll, ...grants],
    })
  })

  test('identify other callers than a token or certificate with the same name', async () => {
    const secret = newToken()
    const all = authenticator(
      {
        tokens: [{ name: 'me', sha256: hashToken(secret), grants: readAll }],
        jwt: settings(),
        certificates: [{ subject: 'sensor-1', name: 'me', grants: readAll }],
      },
      clock,
    )
    expect([
      await all(bearer(secret), undefined),
      await all(bearer(await token()), undefined),
      await all({}, certificate('sensor-1')),
    ]).toMatchObject([
      { name: 'token:me', grants: readAll },
      { name: 'jwt:me', grants: [] },
      { name: 'certificate:me', grants: readAll },
    ])
  })

  test.each([
    [
      'from another issuer',
      { iss: 'https://other.test' },
      `The issuer of the token must be ${issuer}`,
    ],
    ['for somebody else', { aud: 'other' }, `The audience of the token must be ${audience}`],
    ['without an end', { exp: undefined }, "The token's claim 'exp' is missing or wrong"],
    ['of nobody', { sub: undefined }, "The token's claim 'sub' has no name"],
    ['with a name over two lines', { sub: 'a\nb' }, "The token's claim 'sub' has no name"],
    [
      'with a right that there is not',
      { goethe: [{ topics: '*', rights: ['everything'] }] },
      "The token's claim 'goethe' is not an array of { topics, rights }",
    ],
  ])('one %s is refused', async (_title, claims, message) => {
    await expect(identify(bearer(await token(claims)), undefined)).rejects.toMatchObject(
      unauthenticated(message),
    )
  })

  test('one with the signature of another key is refused', async () => {
    const stranger = await generateKeyPair('ES256')
    const forged = await token({}, stranger.privateKey)
    await expect(identify(bearer(forged), undefined)).rejects.toMatchObject(
      unauthenticated('The token is not valid; ask the operator for a valid one'),
    )
  })

  test('an unsigned one, or one signed with a shared secret, is refused', async () => {
    const encode = (value: unknown) => Buffer.from(JSON.stringify(value)).toString('base64url')
    const claims = { iss: issuer, aud: audience, sub: 'me', exp: 9_999_999_999 }
    for (const forged of [
      `${encode({ alg: 'none' })}.${encode(claims)}.`,
      `${encode({ alg: 'none' })}.${encode(claims)}.x`,
      await token({}, new Uint8Array(32), 'HS256'),
    ]) {
      await expect(identify(bearer(forged), undefined)).rejects.toMatchObject(
        unauthenticated('The token is not valid; ask the operator for a valid one'),
      )
    }
    expect(asked).toBe(0)
  })

  test('are valid until they expire by the clock of the server', async () => {
    const mine = await token()
    await identify(bearer(mine), undefined)
    // The tolerance for differences between clocks.
    clock.advance(64_000)
    await identify(bearer(mine), undefined)
    clock.advance(1_000)
    await expect(identify(bearer(mine), undefined)).rejects.toMatchObject(
      unauthenticated('The token has expired; get a new one'),
    )
  })

  test('are not valid before their time', async () => {
    const nbf = Number(clock.now() / 1_000_000_000n) + 30
    const mine = await token({ nbf })
    await expect(identify(bearer(mine), undefined)).rejects.toMatchObject(
      unauthenticated(
        'The token is not valid yet; wait, or check the clocks of the issuer and the server',
      ),
    )
    clock.advance(30_000)
    await expect(identify(bearer(mine), undefined)).resolves.toMatchObject({ name: 'jwt:me' })
  })

  test('are verified once: the same one gives the same identity', async () => {
    const mine = await token()
    const first = await identify(bearer(mine), undefined)
    expect(await identify(bearer(mine), undefined)).toBe(first)
    expect(asked).toBe(1)
  })

  test('cannot be verified while the issuer offers no keys', async () => {
    keys = []
    const mine = await token()
    await expect(identify(bearer(mine), undefined)).rejects.toMatchObject({
      code: 'GOETHE_UNAVAILABLE',
      message: 'The server cannot load the keys of the token issuer at the moment; retry later',
    })
    keys = [publicKey]
    await expect(identify(bearer(mine), undefined)).resolves.toMatchObject({ name: 'jwt:me' })
  })

  test('cannot be verified while the issuer cannot be reached', async () => {
    const jwt = settings({ jwksUrl: 'http://127.0.0.1:1/' })
    const other = authenticator({ ...nothing, jwt }, clock)
    await expect(other(bearer(await token()), undefined)).rejects.toMatchObject({
      code: 'GOETHE_UNAVAILABLE',
    })
  })

  /** Returns a token signed with this key, whose id is `kid`. */
  async function signedWith(kid: string, key: CryptoKey): Promise<string> {
    const exp = Number(clock.now() / 1_000_000_000n) + 60
    return new SignJWT({ iss: issuer, aud: audience, sub: 'me', exp })
      .setProtectedHeader({ alg: 'ES256', kid })
      .sign(key)
  }

  test('are valid at once when the issuer has a new key', async () => {
    await identify(bearer(await token()), undefined)
    const next = await generateKeyPair('ES256', { extractable: true })
    keys = [publicKey, { ...(await exportJWK(next.publicKey)), kid: 'two', alg: 'ES256' }]
    const [mine, others] = [await signedWith('two', next.privateKey), await token({ sub: 'you' })]
    expect(await identify(bearer(mine), undefined)).toMatchObject({ name: 'jwt:me' })
    expect(await identify(bearer(others), undefined)).toMatchObject({ name: 'jwt:you' })
    expect(asked).toBe(2)
  })

  test('end within ten minutes after the issuer has withdrawn their key', async () => {
    const mine = await token({ exp: Number(clock.now() / 1_000_000_000n) + 86_400 })
    await identify(bearer(mine), undefined)
    const next = await generateKeyPair('ES256', { extractable: true })
    keys = [{ ...(await exportJWK(next.publicKey)), kid: 'two', alg: 'ES256' }]
    clock.advance(600_001)
    await expect(identify(bearer(mine), undefined)).rejects.toMatchObject({
      code: 'GOETHE_UNAUTHENTICATED',
    })
  })

  test('with a key that the issuer lacks make the server ask for it once in 10 seconds', async () => {
    await identify(bearer(await token()), undefined)
    const stranger = await generateKeyPair('ES256')
    const forged = await signedWith('forged', stranger.privateKey)
    const refusal = unauthenticated('The token is not valid; ask the operator for a valid one')
    for (let count = 0; count < 5; count++) {
      await expect(identify(bearer(forged), undefined)).rejects.toMatchObject(refusal)
    }
    expect(asked).toBe(2)
    clock.advance(10_000)
    await expect(identify(bearer(forged), undefined)).rejects.toMatchObject(refusal)
    expect(asked).toBe(3)
  })

  test('with ever new keys make the server ask 10 times a minute, and then get GOETHE_UNAVAILABLE', async () => {
    const stranger = await generateKeyPair('ES256')
    const codes: unknown[] = []
    for (let count = 0; count < 12; count++) {
      const forged = await signedWith(`forged-${count}`, stranger.privateKey)
      codes.push(await identify(bearer(forged), undefined).catch(({ code }) => code as unknown))
    }
    // The first token caused two requests: one for the existing keys, and one for its own key.
    expect(codes).toEqual([
      ...Array<string>(9).fill('GOETHE_UNAUTHENTICATED'),
      ...Array<string>(3).fill('GOETHE_UNAVAILABLE'),
    ])
    expect(asked).toBe(10)
    // Tokens with a known key still work.
    expect(await identify(bearer(await token()), undefined)).toMatchObject({ name: 'jwt:me' })
    clock.advance(6_000)
    const late = await signedWith('late', stranger.privateKey)
    await expect(identify(bearer(late), undefined)).rejects.toMatchObject({
      code: 'GOETHE_UNAUTHENTICATED',
    })
    expect(asked).toBe(11)
  })
})
