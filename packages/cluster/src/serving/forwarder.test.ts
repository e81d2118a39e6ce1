import { type AbortSignalLike, GoetheError } from '@goethe/core'
import { manualClock } from '@goethe/core/testing'
import { create, eventLogMethods, messages } from '@goethe/protocol'
import { describe, expect, it } from 'vitest'
import { decodeRequest, encodeAnswer } from './forward-codec.js'
import { type ForwardTarget, Forwarder, type ForwardingMember } from './forwarder.js'

const { deleteTopic, openCursor } = eventLogMethods
const request = create(messages.DeleteTopicRequestSchema, { topic: 'plays' })
const done = deleteTopic.response.encode(create(messages.DeleteTopicResponseSchema))

/** A member with the answers of its leader and the applied entries that the test sets. */
class StandIn implements ForwardingMember {
  forwardBytesMax = 1000
  readonly asked: { to: string; path: string; signal: AbortSignalLike | undefined }[] = []
  answer: () => Promise<Uint8Array> = () =>
    Promise.resolve(encodeAnswer({ appliedLsn: 0, outcome: done }))
  appliedLsn = 0
  readonly #waits = new Map<() => void, number>()

  forward(to: string, bytes: Uint8Array, signal?: AbortSignalLike): Promise<Uint8Array> {
    this.asked.push({ to, path: decodeRequest(bytes).path, signal })
    return this.answer()
  }

  whenApplied(lsn: number, callback: () => void): () => void {
    this.#waits.set(callback, lsn)
    this.apply(this.appliedLsn)
    return () => this.#waits.delete(callback)
  }

  apply(appliedLsn: number): void {
    this.appliedLsn = appliedLsn
    for (const [callback, lsn] of this.#waits) if (lsn <= appliedLsn) callback()
  }

  get waits(): number {
    return this.#waits.size
  }
}

function forwarding() {
  const member = new StandIn()
  const clock = manualClock()
  const refusal = new GoetheError('GOETHE_NOT_LEADER', 'Writes go to goethe-1')
  const target: ForwardTarget = { member, leader: 'goethe-1', refusal }
  const forwarder = new Forwarder({ target: () => target, clock, retryDelayMs: 200 })
  const carry = (signal?: AbortSignal) => forwarder.carry(target, deleteTopic, request, signal)
  return { member, clock, target, forwarder, carry }
}

const failing = (code: ConstructorParameters<typeof GoetheError>[0]) => () =>
  Promise.reject(new GoetheError(code, 'Member goethe-1 at 10.0.0.1:1339'))

/** Resolves after all events that wait neither for time nor for the test. */
const settle = () => new Promise<void>((resolve) => setImmediate(resolve))

describe('a request that is forwarded to the leader', () => {
  it("returns the leader's result", async () => {
    const { member, forwarder, carry } = forwarding()
    await carry()
    expect(member.asked).toMatchObject([{ to: 'goethe-1', path: deleteTopic.path }])
    expect([...forwarder.results]).toEqual([['OK', 1]])
  })

  it("returns the leader's error with its details", async () => {
    const { member, forwarder, carry } = forwarding()
    const details = { topic: 'plays', lastId: 7n, lastSequence: 3 }
    const outcome = new GoetheError('GOETHE_CONFLICT', 'It is at 7', { details })
    member.answer = () => Promise.resolve(encodeAnswer({ appliedLsn: 0, outcome }))
    await expect(carry()).rejects.toMatchObject({
      code: 'GOETHE_CONFLICT',
      message: 'It is at 7',
      details,
    })
    expect([...forwarder.results]).toEqual([['GOETHE_CONFLICT', 1]])
  })

  it('is answered once its result can be read on this member', async () => {
    const { member, carry } = forwarding()
    member.answer = () => Promise.resolve(encodeAnswer({ appliedLsn: 5, outcome: done }))
    let answered = false
    const answer = carry().then(() => (answered = true))
    await settle()
    member.apply(4)
    await settle()
    expect(answered).toBe(false)
    member.apply(5)
    await answer
    expect(member.waits).toBe(0)
  })

  it('is answered after two seconds if its result cannot be read on this member yet', async () => {
    const { member, clock, carry } = forwarding()
    member.answer = () => Promise.resolve(encodeAnswer({ appliedLsn: 5, outcome: done }))
    let answered = false
    const answer = carry().then(() => (answered = true))
    await settle()
    clock.advance(1999)
    await settle()
    expect(answered).toBe(false)
    clock.advance(1)
    await answer
    expect(member.waits).toBe(0)
  })

  it('does not wait to be readable if its caller has gone away', async () => {
    const { member, carry } = forwarding()
    const gone = new AbortController()
    member.answer = () => Promise.resolve(encodeAnswer({ appliedLsn: 5, outcome: done }))
    const answer = carry(gone.signal)
    await settle()
    expect(member.asked[0]!.signal).toBe(gone.signal)
    gone.abort()
    await answer
    expect(member.waits).toBe(0)
  })

  it('can be retried if the leader is away, whose address is not revealed', async () => {
    const { member, carry } = forwarding()
    member.answer = failing('GOETHE_UNAVAILABLE')
    await expect(carry()).rejects.toMatchObject({
      code: 'GOETHE_UNAVAILABLE',
      message: 'The leader, goethe-1, cannot be reached at the moment',
      details: { retryDelayMs: 200 },
    })
    member.answer = failing('GOETHE_LIMIT')
    await expect(carry()).rejects.toMatchObject({
      code: 'GOETHE_LIMIT',
      details: { retryDelayMs: 200 },
    })
  })

  it('has an unknown outcome if the connection to the leader was lost meanwhile', async () => {
    const { member, forwarder, carry } = forwarding()
    member.answer = failing('GOETHE_OUTCOME_UNKNOWN')
    await expect(carry()).rejects.toMatchObject({ code: 'GOETHE_OUTCOME_UNKNOWN' })
    expect([...forwarder.results]).toEqual([['GOETHE_OUTCOME_UNKNOWN', 1]])
  })

  it('is refused with the name of the leader if it is too large', async () => {
    const { member, target, carry } = forwarding()
    member.forwardBytesMax = 10
    await expect(carry()).rejects.toBe(target.refusal)
    expect(member.asked).toEqual([])
  })

  it('fails with an internal error if the answer is invalid', async () => {
    const { member, target, forwarder } = forwarding()
    member.answer = () => Promise.resolve(Buffer.from('no'))
    const cursor = create(messages.OpenCursorRequestSchema, { topic: 'plays' })
    await expect(forwarder.carry(target, openCursor, cursor)).rejects.toThrow('answer is truncated')
    member.answer = () => Promise.resolve(Buffer.from('000000000 but no message'))
    await expect(forwarder.carry(target, openCursor, cursor)).rejects.toThrow('premature EOF')
  })
})

describe('a request that has to wait for a leader', () => {
  const soon = new GoetheError('GOETHE_UNAVAILABLE', 'The lead changes', {
    details: { retryDelayMs: 200 },
  })

  /** Advances the clock until the work is done. */
  async function over<Result>(clock: ReturnType<typeof manualClock>, work: Promise<Result>) {
    let isOver = false
    const done = work.finally(() => (isOver = true))
    done.catch(() => undefined)
    let passedMs = 0
    for (; !isOver; passedMs += 100) {
      clock.advance(100)
      await settle()
    }
    return { done, passedMs }
  }

  it('is executed once there is a leader', async () => {
    const { clock, forwarder } = forwarding()
    const outcomes = [soon, new GoetheError('GOETHE_NOT_LEADER', 'goethe-2 leads by now'), 'done']
    const work = forwarder.whenLed(async () => {
      const outcome = outcomes.shift()
      if (outcome instanceof GoetheError) throw outcome
      return outcome
    })
    expect(await (await over(clock, work)).done).toBe('done')
  })

  it('is refused at once for lasting errors, or if it may have been executed', async () => {
    const { forwarder, target } = forwarding()
    const lasting = new GoetheError('GOETHE_UNAVAILABLE', 'In sync 1 of 2 needed', {
      details: { retryDelayMs: 2000 },
    })
    const unknown = new GoetheError('GOETHE_OUTCOME_UNKNOWN', 'The leader was lost')
    for (const error of [lasting, unknown, target.refusal]) {
      await expect(forwarder.whenLed(() => Promise.reject(error))).rejects.toBe(error)
    }
  })

  it('goes on after a log has closed, unless this member stops', async () => {
    const { clock, forwarder, target } = forwarding()
    const closed = new GoetheError('GOETHE_CLOSED', 'The log is closed')
    let attempts = 0
    const work = forwarder.whenLed(async () => (++attempts < 3 ? Promise.reject(closed) : 'done'))
    expect(await (await over(clock, work)).done).toBe('done')
    const stopping = new Forwarder({
      target: () => target,
      isClosed: () => true,
      clock,
      retryDelayMs: 200,
    })
    await expect(stopping.whenLed(() => Promise.reject(closed))).rejects.toBe(closed)
  })

  it('waits ten seconds at most', async () => {
    const { clock, forwarder } = forwarding()
    const { done, passedMs } = await over(
      clock,
      forwarder.whenLed(() => Promise.reject(soon)),
    )
    await expect(done).rejects.toBe(soon)
    expect(passedMs).toBeGreaterThanOrEqual(10_000)
    expect(passedMs).toBeLessThan(11_000)
  })

  it('waits no longer than its caller', async () => {
    const { forwarder } = forwarding()
    const gone = new AbortController()
    const work = forwarder.whenLed(() => Promise.reject(soon), gone.signal)
    gone.abort()
    await expect(work).rejects.toBe(soon)
  })
})
