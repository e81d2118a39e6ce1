import { once } from 'node:events'
import { type ServerHttp2Stream, constants, createServer } from 'node:http2'
import type { AddressInfo } from 'node:net'
import { Readable } from 'node:stream'
import { type EventLog, GoetheError, type Receipt, systemClock } from '@goethe/core'
import { describe, expect, it, onTestFinished } from 'vitest'
import { Admission } from '../../server/src/limits/admission.js'
import { defaultConfig } from '../../server/src/config/read-config.js'
import { everybody } from '../../server/src/identity.js'
import { hastyClock, skippingClock } from '../tests-support/hasty-clock.js'
import { seededRandom } from '../tests-support/seeded-random.js'
import { Served, textsOf } from '../tests-support/served.js'
import { TcpProxy } from '../tests-support/tcp-proxy.js'
import { TestServer, memoryLog } from '../tests-support/test-server.js'
import { connect } from './index.js'

const seeds = [1, 2, 3, 4, 5, 6, 7, 8]

it.each(seeds)(
  'appends are in the log once and in order, wherever the connection is cut (seed %i)',
  async (seed) => {
    await using round = await Round.start(seed)
    for (let step = 0; step < 8; step++) {
      for (let count = 0; count < 60; count++) round.append()
      await new Promise((resolve) => setImmediate(resolve))
    }
    await round.check()
    // Later connections last long enough for the test to finish.
    expect(round.proxy.accepted).toBeGreaterThan(1)
  },
)

it('append and appendAll keep the order of their calls in each topic', async () => {
  await using served = await Served.start()
  const client = served.connect()
  const calls = ['a', 'ab', 'a', 'a', 'b', 'ba', 'ab', 'b', 'a', 'ab', 'a', 'ab', 'a', 'ab', 'a']
  await Promise.all(
    calls.map((topics, at) => {
      const entries = topics.split('').map((topic) => ({ topic, payloads: String(at) }))
      return entries.length > 1 ? client.appendAll(entries) : client.append(topics, String(at))
    }),
  )
  for (const topic of ['a', 'b']) {
    const own = calls.flatMap((topics, at) => (topics.includes(topic) ? [String(at)] : []))
    expect(await textsOf(served.log, topic)).toEqual(own)
  }
})

it.each([
  'GOETHE_EVENT_TOO_LARGE',
  'GOETHE_FORBIDDEN',
  'GOETHE_INVALID_ARGUMENT',
  'GOETHE_PRODUCER_SEQUENCE',
  'GOETHE_READ_ONLY',
  'GOETHE_UNAUTHENTICATED',
] as const)(
  'a stored append whose retry meets %s has an unknown outcome, and the next one is stored',
  async (code) => {
    let refuses = false
    const refuse = () => Promise.reject(new GoetheError(code, 'Not now'))
    const identify = async () =>
      refuses && code === 'GOETHE_UNAUTHENTICATED' ? refuse() : everybody
    await using served = await Served.start({ context: { identify } })
    const append = served.log.append.bind(served.log)
    served.log.append = (...given) => (refuses ? refuse() : append(...given))
    served.log.once('append', () => {
      refuses = true
      served.proxy.cut()
    })
    const client = served.connect()
    const unknown = { reason: { code: 'GOETHE_OUTCOME_UNKNOWN', cause: { code } } }
    const together = ['1', '2'].map((text) => client.append('t', text))
    expect(await Promise.allSettled(together)).toMatchObject([unknown, unknown])
    refuses = false
    await client.append('t', '3')
    expect(await textsOf(served.log, 't')).toEqual(['1', '2', '3'])
  },
)

it('a sent append has an unknown outcome if an overloaded gateway resets its stream', async () => {
  const gateway = createServer().on('stream', (stream: ServerHttp2Stream) => {
    stream.on('error', () => undefined)
    stream.respond({ 'content-type': 'application/grpc' }, { waitForTrailers: true })
    stream.once('data', () => stream.close(constants.NGHTTP2_ENHANCE_YOUR_CALM))
  })
  await once(gateway.listen(0, '127.0.0.1'), 'listening')
  onTestFinished(() => void gateway.close())
  await using client = connect(`goethe://127.0.0.1:${(gateway.address() as AddressInfo).port}`)
  await expect(client.append('t', 'perhaps stored')).rejects.toMatchObject({
    code: 'GOETHE_OUTCOME_UNKNOWN',
    cause: { code: 'GOETHE_LIMIT' },
  })
})

it('an append whose write has failed keeps its unknown outcome if the retry is refused', async () => {
  await using served = await Served.start()
  let attempts = 0
  served.log.append = () => {
    const code = ++attempts === 1 ? 'GOETHE_WRITE_FAILED' : 'GOETHE_FORBIDDEN'
    return Promise.reject(new GoetheError(code, 'Not now'))
  }
  await expect(served.connect().append('t', 'perhaps stored')).rejects.toMatchObject({
    code: 'GOETHE_OUTCOME_UNKNOWN',
  })
})

it('a stream for appends ends when none come, and the next one opens another', async () => {
  await using served = await Served.start({ flags: { keepaliveIdleMs: 1000 } })
  const client = served.connect({ clock: hastyClock() })
  const idle = new Promise<string>((resolve) => {
    // The server closes idle connections; a connection with an open stream is not idle.
    client.on('disconnect', ({ error }) => {
      resolve(error.code)
    })
  })
  let reconnects = 0
  client.on('reconnect', () => reconnects++)
  await client.append('t', Buffer.from('0'))
  expect(await idle).toBe('GOETHE_UNAVAILABLE')
  await client.append('t', Buffer.from('1'))
  // Does not count attempts that failed because this fast clock left them too little time.
  expect(reconnects).toBe(1)
  expect(await textsOf(served.log, 't')).toEqual(['0', '1'])
})

it('appends go on, once and in order, after the log was restored from an older copy', async () => {
  await using restored = await memoryLog()
  await using served = await Served.start()
  const client = served.connect()
  const append = (text: string) => client.append('t', Buffer.from(text))
  await append('1')
  const copy: Uint8Array[] = []
  await served.log.exportTo((chunk) => void copy.push(chunk.slice()))
  for (const text of ['2', '3', '4']) await append(text)
  await restored.importFrom(Readable.from(copy))
  await served.restart(restored)
  await append('5')
  await Promise.all([append('6'), append('7')])
  await client.appendAll([{ topic: 't', payloads: Buffer.from('8') }])
  expect(await textsOf(restored, 't')).toEqual(['1', '5', '6', '7', '8'])
})

it('an append that was refused each time until its deadline is known to be undone', async () => {
  const log = await memoryLog()
  const message = 'goethe-0 leads, and was not heard of'
  let refusals = 0
  const without = Object.assign(Object.create(log) as EventLog, {
    append() {
      // The last retry delay is longer than the deadline, so no further attempt follows.
      const retryDelayMs = ++refusals > 4 ? 3_600_000 : 10
      return Promise.reject(
        new GoetheError('GOETHE_UNAVAILABLE', message, { details: { retryDelayMs } }),
      )
    },
  })
  const server = await TestServer.start(without)
  const clock = skippingClock()
  const client = connect(server.address, { clock, deadlineMs: 60_000 })
  let rounds = 0
  client.on('disconnect', () => rounds++)
  // The last append is sent after the others each time.
  const appends = ['a', 'a', 'b'].map((topic) => client.append(topic, Buffer.from('1')))
  const ends = Promise.allSettled(appends)
  await expect.poll(() => rounds).toBe(3)
  clock.skip(60_000)
  for (const end of await ends) {
    expect(end).toMatchObject({
      status: 'rejected',
      reason: {
        code: 'GOETHE_UNAVAILABLE',
        message: `The server refused every attempt of the append until the deadline. Last reason: ${message}`,
        cause: { message },
      },
    })
  }
  await client.close()
  await server.stop()
  await log.close()
})

it('an append that was refused until its deadline is not sent any more', async () => {
  const log = await memoryLog()
  const clock = skippingClock()
  const refusing = Object.assign(Object.create(log) as EventLog, {
    append() {
      // The next stream started later, so it does not expire together with the append.
      clock.skip(50_000)
      return Promise.reject(
        new GoetheError('GOETHE_UNAVAILABLE', 'Not now', { details: { retryDelayMs: 10 } }),
      )
    },
  })
  let streams = 0
  const { promise: asked, resolve: ask } = Promise.withResolvers<void>()
  const { promise: released, resolve: release } = Promise.withResolvers<void>()
  const server = await TestServer.start(log, {
    context: {
      // The second stream is open, but the server does not allow the client to send yet.
      async identify() {
        if (++streams < 2) return everybody
        ask()
        await released
        return everybody
      },
      logFor: () => (streams < 2 ? refusing : log),
    },
  })
  const client = connect(server.address, { clock, deadlineMs: 60_000 })
  const late = client.append('t', Buffer.from('late')).catch((error: unknown) => error)
  await asked
  clock.skip(10_000)
  expect(await late).toMatchObject({ code: 'GOETHE_UNAVAILABLE', cause: { message: 'Not now' } })
  const next = client.append('t', Buffer.from('next'))
  release()
  await next
  expect(await textsOf(log, 't')).toEqual(['next'])
  await client.close()
  await server.stop()
  await log.close()
})

it('appends behind a refused one are made, also when the connection is cut', async () => {
  const log = await memoryLog()
  const server = await TestServer.start(log)
  await using proxy = await TcpProxy.start(server.address)
  const client = connect(proxy.address)
  await client.append('t', Buffer.from('0'))
  proxy.cutAfter('down', 0)
  const results = await Promise.allSettled([
    client.append('t', Buffer.from('1')),
    client.append('t', Buffer.from('x'), { expect: 'empty' }),
    client.append('t', Buffer.from('2')),
    client.append('t', Buffer.from('3'), { expect: 3 }),
  ])
  expect(results.map(({ status }) => status)).toEqual([
    'fulfilled',
    'rejected',
    'fulfilled',
    'fulfilled',
  ])
  const texts = (await log.read('t').toArray()).map(({ payload }) => textOf(payload))
  expect(texts).toEqual(['0', '1', '2', '3'])
  await client.close()
  await server.stop()
  await log.close()
})

it('an append without a producer that was cut off is of unknown outcome, and not made twice', async () => {
  const log = await memoryLog()
  const server = await TestServer.start(log)
  await using proxy = await TcpProxy.start(server.address)
  const client = connect(proxy.address, { idempotent: false })
  await client.append('t', Buffer.from('0'))
  proxy.cutAfter('down', 0)
  await expect(client.append('t', Buffer.from('1'))).rejects.toMatchObject({
    code: 'GOETHE_OUTCOME_UNKNOWN',
  })
  await client.append('t', Buffer.from('2'))
  const texts = (await log.read('t').toArray()).map(({ payload }) => textOf(payload))
  expect(texts).toEqual(['0', '1', '2'])
  await client.close()
  await server.stop()
  await log.close()
})

describe('a server that does not know how an append ended, since it lost the lead meanwhile,', () => {
  /** Stores the first append, but answers that its outcome is unknown. */
  async function unknowing(): Promise<{ log: EventLog; server: TestServer; calls(): number }> {
    const log = await memoryLog()
    let calls = 0
    const append: EventLog['append'] = async (...appended) => {
      const receipt = await log.append(...appended)
      if (calls++ > 0) return receipt
      throw new GoetheError('GOETHE_OUTCOME_UNKNOWN', 'The lead was lost')
    }
    const served = new Proxy(log, {
      get(target, name) {
        if (name === 'append') return append
        const value: unknown = Reflect.get(target, name, target)
        return typeof value === 'function' ? value.bind(target) : value
      },
    })
    const server = await TestServer.start(log, { context: { logFor: () => served } })
    return { log, server, calls: () => calls }
  }

  it('is asked once more, and the append is stored once', async () => {
    const { log, server, calls } = await unknowing()
    const client = connect(server.address, { clock: hastyClock() })
    const appends = ['1', '2', '3'].map((text) => client.append('t', Buffer.from(text)))
    const receipts = await Promise.all(appends)
    expect(receipts.map(({ firstSequence }) => firstSequence)).toEqual([1, 2, 3])
    expect(await textsOf(log, 't')).toEqual(['1', '2', '3'])
    expect(calls()).toBeGreaterThan(1)
    await client.close()
    await server.stop()
    await log.close()
  })

  it('is not asked again where that could store it twice', async () => {
    const { log, server } = await unknowing()
    const client = connect(server.address, { idempotent: false, clock: hastyClock() })
    await expect(client.append('t', Buffer.from('1'))).rejects.toMatchObject({
      code: 'GOETHE_OUTCOME_UNKNOWN',
      message: 'The lead was lost',
    })
    await client.append('t', Buffer.from('2'))
    expect(await textsOf(log, 't')).toEqual(['1', '2'])
    await client.close()
    await server.stop()
    await log.close()
  })
})

it('appends with producers of their own are made once when the answers are cut off', async () => {
  await using served = await Served.start()
  const client = served.connect({ clock: hastyClock() })
  await client.append('t', Buffer.from('0'))
  for (let round = 0; round < 5; round++) {
    served.proxy.cutAfter('down', round * 20)
    const appends = Array.from({ length: 30 }, (_, index) => {
      const sequence = round * 30 + index + 1
      const producer = { id: 'mine', sequence }
      return client.append('t', Buffer.from(`${sequence}`), { producer })
    })
    await Promise.all(appends)
  }
  const expected = Array.from({ length: 151 }, (_, index) => `${index}`)
  expect(await textsOf(served.log, 't')).toEqual(expected)
})

it('appends keep their order when the server refuses some of them for a while', async () => {
  const clock = systemClock()
  const admission = new Admission(defaultConfig({}).limits, clock)
  let refusals = 6
  let calls = 0
  const admit = admission.bytes.bind(admission)
  admission.bytes = (count) => {
    if (calls++ % 3 !== 1 || refusals-- <= 0) return admit(count)
    throw new GoetheError('GOETHE_LIMIT', 'Too much', { details: { retryDelayMs: 1 } })
  }
  await using served = await Served.start({ context: { admission } })
  const client = served.connect({ clock: hastyClock() })
  // Each append is so large that it nearly fills a message.
  const appends = Array.from({ length: 60 }, (_, index) =>
    client.append(`t${index % 2}`, payload(`${index}`, 600_000)),
  )
  await Promise.all(appends)
  expect(refusals).toBeLessThan(6)
  for (const remainder of [0, 1]) {
    const events = await served.log.read(`t${remainder}`).toArray()
    expect(events.map((event) => textOf(event.payload))).toEqual(
      appends.map((_, index) => `${index}`).filter((text) => Number(text) % 2 === remainder),
    )
  }
})

/** Sends all kinds of appends through connections that break at random places. */
class Round {
  readonly proxy: TcpProxy
  readonly #random: () => number
  readonly #log: Awaited<ReturnType<typeof memoryLog>>
  readonly #server: TestServer
  readonly #client: ReturnType<typeof connect>
  readonly #pending: Promise<void>[] = []
  /** Acknowledged appends by topic, in the order of the calls. */
  readonly #acknowledged = new Map<string, { text: string; receipt?: Receipt }[]>()
  #made = 0
  #conflicts = 0

  private constructor(
    seed: number,
    log: Awaited<ReturnType<typeof memoryLog>>,
    server: TestServer,
    proxy: TcpProxy,
  ) {
    this.#random = seededRandom(seed)
    this.#log = log
    this.#server = server
    this.proxy = proxy
    let cuts = 8
    proxy.onAccept((left) => {
      if (cuts-- <= 0) return
      // Some connections break before the first answer, others in the middle of the traffic.
      left.up = this.#below(3) === 0 ? this.#below(400) : 400 + this.#below(200_000)
      left.down = this.#below(3) === 0 ? this.#below(400) : 400 + this.#below(3000)
    })
    this.#client = connect(proxy.address, { random: this.#random, clock: hastyClock() })
  }

  static async start(seed: number): Promise<Round> {
    const log = await memoryLog()
    const server = await TestServer.start(log)
    return new Round(seed, log, server, await TcpProxy.start(server.address))
  }

  append(): void {
    const text = String(this.#made++)
    const topic = `t${this.#below(5)}`
    switch (this.#below(20)) {
      case 0:
        // No topic has this sequence, so the server refuses the append each time.
        this.#note(this.#client.append(topic, Buffer.from(text), { expect: 1_000_000 }), [])
        return
      case 1:
        this.#note(this.#client.append(topic, payload(text, 50_000 + this.#below(300_000))), [
          [topic, text],
        ])
        return
      case 2: {
        const texts = [text, `${text}b`, `${text}c`]
        const appended = this.#client.append(
          topic,
          texts.map((one) => Buffer.from(one)),
        )
        this.#note(
          appended,
          texts.map((one) => [topic, one]),
        )
        return
      }
      case 3: {
        const entries = ['all1', 'all2'].map((name) => ({
          topic: name,
          payloads: payload(text, 0),
        }))
        this.#note(this.#client.appendAll(entries), [
          ['all1', text],
          ['all2', text],
        ])
        return
      }
      case 4: {
        const rare = `rare${this.#below(10_000)}`
        this.#note(this.#client.append(rare, Buffer.from(text)), [[rare, text]])
        return
      }
      default:
        this.#note(this.#client.append(topic, Buffer.from(text)), [[topic, text]])
    }
  }

  async check(): Promise<void> {
    await Promise.all(this.#pending)
    expect(this.#conflicts).toBeGreaterThan(0)
    for (const [topic, acknowledged] of this.#acknowledged) {
      const events = await this.#log.read(topic).toArray()
      expect(events.map(({ payload }) => textOf(payload))).toEqual(
        acknowledged.map(({ text }) => text),
      )
      for (const [index, { receipt }] of acknowledged.entries()) {
        if (receipt === undefined) continue
        expect(receipt.firstId).toBe(events[index]!.id)
        expect(receipt.firstSequence).toBe(events[index]!.sequence)
      }
    }
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.#client.close()
    await this.proxy.stop()
    await this.#server.stop()
    await this.#log.close()
  }

  #note(appended: Promise<Receipt | Receipt[]>, parts: readonly (readonly [string, string])[]) {
    const entries = parts.map(([topic, text]) => {
      const entry: { text: string; receipt?: Receipt } = { text }
      const known = this.#acknowledged.get(topic)
      if (known === undefined) this.#acknowledged.set(topic, [entry])
      else known.push(entry)
      return entry
    })
    this.#pending.push(
      appended.then(
        (receipts) => {
          const list = Array.isArray(receipts) ? receipts : [receipts]
          for (const [index, receipt] of list.entries()) entries[index]!.receipt = receipt
        },
        (error: unknown) => {
          if (!(error instanceof GoetheError) || error.code !== 'GOETHE_CONFLICT') throw error
          this.#conflicts++
        },
      ),
    )
  }

  #below(max: number): number {
    return Math.floor(this.#random() * max)
  }
}

/** The text, padded with zeros to the given size. */
function payload(text: string, size: number): Uint8Array {
  const bytes = Buffer.alloc(Math.max(size, text.length))
  bytes.write(text)
  return bytes
}

function textOf(bytes: Uint8Array): string {
  const end = bytes.indexOf(0)
  return Buffer.from(bytes.subarray(0, end === -1 ? undefined : end)).toString()
}
