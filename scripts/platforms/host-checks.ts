// What a mounted log must do on every host. examples/recipes/hosts.int.test.ts runs this table, and so does hosts.ts.
import assert from 'node:assert/strict'
import { randomBytes } from 'node:crypto'
import { text as textOf } from 'node:stream/consumers'
import { gzipSync } from 'node:zlib'
import type { HostClient as Client } from './host-client.ts'

const post = { method: 'POST', body: 'Faust' }
const json = { 'content-type': 'application/json' }
const feedTypes = ['text/event-stream', 'application/x-ndjson']

/** The checks run in this order, on a new log. `stop` shuts the application down as the manual says. */
export const hostChecks: Record<
  string,
  (client: Client, stop: () => Promise<unknown>) => Promise<void>
> = {
  async 'each address of the page shows it, and its links work'(client) {
    for (const start of ['', '/', '/ui']) {
      let path = start
      let page = await client.ask(path)
      const resolve = (link: string) =>
        new URL(link, `${client.origin}/admin/log${path}`).pathname.replace('/admin/log', '')
      for (let count = 0; page.headers.location !== undefined && count < 3; count++)
        page = await client.ask((path = resolve(page.headers.location)))
      assert.equal(page.status, 200)
      const script = await client.ask(resolve(/src="(.*?)"/.exec(page.text)?.[1] ?? 'none'))
      assert.match(script.text, /v1\/caller/)
      const headers = { 'if-none-match': page.headers.etag }
      assert.equal((await client.ask(path, { headers })).status, 304)
      assert.equal((await client.ask(path, { method: 'HEAD' })).status, 200)
    }
  },

  async 'an append stores its exact bytes, and has status 200'(client) {
    const sent = []
    for (const body of [Buffer.alloc(0), Buffer.from('{ "a": 1.0 }'), randomBytes(100_000)]) {
      for (const options of [
        { body },
        { body, headers: { 'content-length': body.length } },
        { body, headers: json },
        { body: gzipSync(body), headers: { 'content-encoding': 'gzip' } },
      ]) {
        const answer = await client.ask(`${eventsOf('a%2Fb')}?raw=true`, {
          method: 'POST',
          ...options,
        })
        assert.equal(answer.status, 200, answer.text)
        sent.push(body.toString('base64'))
      }
    }
    assert.deepEqual(await stored(client, 'a%2Fb'), sent)
    assert.equal((await client.ask('/v1/topics/a%2Fb', { method: 'DELETE' })).status, 200)
  },

  async 'a caller without a login is refused'(client) {
    const headers = { cookie: 'session=guest' }
    assert.equal((await client.ask('/ui', { headers })).status, 403)
    assert.equal((await client.ask(eventsOf('refused'), { headers, ...post })).status, 403)
    assert.deepEqual(await stored(client, 'refused'), [])
  },

  async "only the application's own origin may append"(client) {
    const statusFor = async (origin: string) =>
      (await client.ask(eventsOf('origins'), { headers: { origin }, ...post })).status
    assert.equal(await statusFor('https://other.example'), 403)
    assert.equal(await statusFor(client.origin), 200)
    assert.equal((await stored(client, 'origins')).length, 1)
  },

  async 'an oversized body gets 413, with and without a length'(client) {
    const body = JSON.stringify({ count: 'x'.repeat(500_000) })
    for (const headers of [json, { 'content-length': body.length, ...json }]) {
      const answer = await client.ask('/v1/topics/large/retention', {
        method: 'PUT',
        headers,
        body,
      })
      assert.equal(answer.status, 413)
      assert.match(answer.text, /GOETHE_EVENT_TOO_LARGE/)
    }
  },

  async 'a live stream answers at once, and sends each event as it comes'(client) {
    for (const [index, type] of feedTypes.entries()) {
      const { body } = await client.follow(`live${index}`, type)
      await client.ask(eventsOf(`live${index}`), post)
      let text = ''
      for await (const chunk of body) if ((text += chunk).includes('Faust')) break
      assert.match(text, /Faust/)
    }
  },

  async 'a reader that leaves holds no stream'(client) {
    const { leave } = await client.follow('quiet')
    await untilMetric(client, 'goethe_streams', 1)
    leave()
    await untilMetric(client, 'goethe_streams', 0)
  },

  async 'a writer that leaves stores nothing, and counts as no bug'(client) {
    for (const headers of [{}, { 'content-length': 100 }, { 'content-encoding': 'gzip' }]) {
      const { upload, leave } = client.begin(eventsOf('half'), { method: 'POST', headers })
      upload.write(gzipSync('Faust').subarray(0, 5))
      await untilMetric(client, 'goethe_in_flight_bytes', 5)
      leave()
      await untilMetric(client, 'goethe_in_flight_bytes', 0)
    }
    assert.deepEqual(await stored(client, 'half'), [])
    assert.doesNotMatch((await client.ask('/metrics')).text, /GOETHE_INTERNAL/)
  },

  async 'the application stops while pages are open and keep asking'(client, stop) {
    const pages = await Promise.all(
      ['session=admin', 'session=guest'].map(async (cookie) => ({
        cookie,
        feed: await client.follow('quiet'),
      })),
    )
    const asking = pages.map(async ({ cookie, feed }) => {
      assert.match(await textOf(feed.body), /the server stops/)
      const ask = () => client.ask('/v1/topics', { headers: { cookie } }).catch(() => undefined)
      for (let answer = await ask(); answer !== undefined; answer = await ask())
        assert.equal(answer.status, cookie === 'session=admin' ? 503 : 403)
    })
    await Promise.all([stop(), ...asking])
  },
}

function eventsOf(topic: string) {
  return `/v1/topics/${topic}/events`
}

async function stored(client: Client, topic: string) {
  const { events }: { events: { payloadBase64: string }[] } = JSON.parse(
    (await client.ask(`${eventsOf(topic)}?payload=base64`)).text,
  )
  return events.map(({ payloadBase64 }) => payloadBase64)
}

/** Asks until the values of a metric have this sum. */
async function untilMetric(client: Client, name: string, expected: number) {
  for (let count = 0; count < 2000; count++) {
    const lines = (await client.ask('/metrics')).text.matchAll(
      new RegExp(`^${name}\\b.* (\\d+)$`, 'gm'),
    )
    if ([...lines].reduce((sum, [, value]) => sum + Number(value), 0) === expected) return
  }
  assert.fail(`${name} has not become ${expected}`)
}
