import { Duplex } from 'node:stream'
import { setImmediate as nextTurn } from 'node:timers/promises'
import { type ReadPage, create, messages, selectorToMessage } from '@goethe/protocol'
import { expect, it } from 'vitest'
import type { StreamCall } from './grpc-stream.js'
import { readPages } from './page-service.js'

/** Sends one request, whose reads wait for `onRead` and no turn. Resolves with the pages of each answer. */
async function answersTo(
  count: number,
  onRead?: () => Promise<void>,
): Promise<(readonly ReadPage[])[]> {
  const answers: (readonly ReadPage[])[] = []
  const stream = new Duplex({
    objectMode: true,
    read: nothing,
    write(pages: readonly ReadPage[], _, done) {
      answers.push(pages)
      done()
    },
  })
  const read = { topics: selectorToMessage('orders') }
  const pages = Array.from({ length: count }, (_, number) => ({ number: BigInt(number), read }))
  stream.push({ decode: () => create(messages.ReadPagesRequestSchema, { pages }) })
  stream.push(null)
  let reads = 0
  // Each read takes more steps than the one before.
  async function* blocks(): AsyncGenerator<never[]> {
    await onRead?.()
    for (let steps = ++reads * 3; steps > 0; steps--) yield await Promise.resolve([])
  }
  const call = {
    signal: new AbortController().signal,
    log: { read: () => ({ blocks }) },
    context: {
      config: { limits: { streamsPerConnection: 1 }, bucket: {} },
      admission: { request: nothing },
      metrics: { read: nothing },
    },
  } as unknown as StreamCall
  await readPages(call, Object.assign(stream, { sendMetadata: nothing }) as never)
  return answers
}

function nothing(): void {}

it('reads that end in the same turn share a message', async () => {
  expect(await answersTo(3)).toMatchObject([[0, 1, 2].map((number) => ({ number, more: false }))])
})

it('a stream sends the first pages of a large request before it reads the others', async () => {
  expect((await answersTo(60)).map(({ length }) => length)).toEqual([25, 25, 10])
})

it('a stream holds the pages of at most 64 reads', async () => {
  const ends: (() => void)[] = []
  const answers = answersTo(100, async () => {
    if (ends.length < 64) await new Promise<void>((end) => ends.push(end))
    else ends.push(nothing)
  })
  for (let turn = 0; turn < 20; turn++) await nextTurn()
  expect(ends).toHaveLength(64)
  for (const end of ends) end()
  expect((await answers).flat()).toHaveLength(100)
})
