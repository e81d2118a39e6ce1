/** The conformance suite: what every coordinator must do, whatever keeps its record. */
import assert from 'node:assert/strict'
import type { Clock } from '@goethe/core'
import type { TestFunctions } from '@goethe/core/conformance'
import { type ManualClock, manualClock } from '@goethe/core/testing'
import type { ClusterRecord } from '../src/record.js'
import { changed, retried, untilRead, Watched } from './conformance-support.js'
import type { ChangeOutcome, Coordinator } from '../src/coordinator/coordinator.js'
import { extremes, outOfBounds, sample } from './record-samples.js'

/** A place for one record, which does not exist yet, and the faults between it and its users. */
export interface CoordinatorSubject {
  /** Opens another coordinator for the record, with timers of this clock. `close` closes it. */
  open(clock?: Clock): Coordinator
  /** From now on existing connections break, and new ones fail. */
  refuse(): Promise<void> | void
  /** From now on no data passes, but connections stay open. */
  freeze(): Promise<void> | void
  /**
   * From now on requests arrive but answers are lost. Resolves when the next request has arrived,
   * or enough of it that the rest will.
   */
  loseAnswers(): Promise<void>
  /** Ends all faults. */
  heal(): Promise<void> | void
  /** Stops the service that keeps the record, and starts it again with its data. */
  restart(): Promise<void>
  close(): Promise<void>
}

interface CoordinatorConformanceOptions extends TestFunctions {
  /** Names the coordinator under test. */
  name: string
  start(): Promise<CoordinatorSubject>
}

/** Longer than any time limit within a coordinator. */
const longMs = 600_000

export function coordinatorConformance({
  name,
  start,
  describe,
  it,
}: CoordinatorConformanceOptions): void {
  const test = (title: string, body: (subject: CoordinatorSubject) => Promise<void>): void => {
    it(title, async () => {
      const subject = await start()
      try {
        await body(subject)
      } finally {
        await subject.close()
      }
    })
  }

  describe(`${name}: reading and changing`, () => {
    test('there is no record before one is created', async (subject) => {
      assert.equal(await subject.open().read(), undefined)
    })

    test('a created record is read with the token that its creator got', async (subject) => {
      const token = await changed(subject.open().change(undefined, sample()))
      assert.deepEqual(await subject.open().read(), { record: sample(), token })
    })

    test('exactly one of many concurrent creations succeeds', async (subject) => {
      const creators = Array.from({ length: 8 }, (_, index) => ({
        coordinator: subject.open(),
        record: sample({ clusterId: `cluster-${index}` }),
      }))
      await assertOneWins(subject, undefined, creators)
    })

    test('exactly one of many concurrent changes succeeds, in every round', async (subject) => {
      const changers = Array.from({ length: 4 }, () => subject.open())
      let token = await changed(changers[0]!.change(undefined, sample()))
      for (let epoch = 2; epoch < 12; epoch++) {
        const contenders = changers.map((coordinator, index) => ({
          coordinator,
          record: sample({ epoch, clusterId: `cluster-${index}` }),
        }))
        token = await assertOneWins(subject, token, contenders)
      }
    })

    test('a change with an old token is refused and changes nothing', async (subject) => {
      const coordinator = subject.open()
      const first = await changed(coordinator.change(undefined, sample()))
      const second = await changed(coordinator.change(first, sample({ epoch: 2 })))
      assert.notEqual(second, first)
      const third = await subject.open().change(first, sample({ epoch: 3 }))
      assert.equal(third.outcome, 'refused')
      assert.deepEqual(await coordinator.read(), { record: sample({ epoch: 2 }), token: second })
    })

    test('a creation is refused if there is a record', async (subject) => {
      const token = await changed(subject.open().change(undefined, sample()))
      assert.equal(
        (await subject.open().change(undefined, sample({ epoch: 2 }))).outcome,
        'refused',
      )
      assert.deepEqual(await subject.open().read(), { record: sample(), token })
    })

    test('a change is refused if there is no record', async (subject) => {
      const coordinator = subject.open()
      assert.equal((await coordinator.change('1', sample())).outcome, 'refused')
      assert.equal(await coordinator.read(), undefined)
    })

    test('every field is read as it was written, also at its limits', async (subject) => {
      const coordinator = subject.open()
      let token: string | undefined
      for (const record of extremes()) {
        token = await changed(coordinator.change(token, record))
        const read = await coordinator.read()
        assert.deepEqual(read, { record, token })
      }
    })

    test('a record that is out of bounds throws an ArgumentError', async (subject) => {
      const coordinator = subject.open()
      for (const record of outOfBounds()) {
        assert.throws(() => void coordinator.change(undefined, record), { name: 'ArgumentError' })
      }
      assert.equal(await coordinator.read(), undefined)
    })
  })

  describe(`${name}: watching`, () => {
    test('a watch calls when it begins and after each change by anyone', async (subject) => {
      const watched = new Watched(subject.open())
      await watched.called()
      const writer = subject.open()
      const first = await changed(writer.change(undefined, sample()))
      await watched.until(first)
      await watched.until(await changed(writer.change(first, sample({ epoch: 2 }))))
    })

    test('a watch that was ended does not call any more', async (subject) => {
      const coordinator = subject.open()
      const [ended, going] = [new Watched(coordinator), new Watched(coordinator)]
      await Promise.all([ended.called(), going.called()])
      ended.stop()
      const before = ended.calls
      await going.until(await changed(subject.open().change(undefined, sample())))
      assert.equal(ended.calls, before)
    })

    test('a watch continues after a restart', async (subject) => {
      const watched = new Watched(subject.open())
      await watched.called()
      await subject.restart()
      const writer = subject.open()
      const token = await retried(() => writer.change(undefined, sample()))
      await watched.until(token)
    })

    test('a watch continues after an outage, and reports a change after it', async (subject) => {
      const watched = new Watched(subject.open())
      await watched.called()
      await subject.refuse()
      await subject.heal()
      const writer = subject.open()
      await watched.until(await retried(() => writer.change(undefined, sample())))
    })
  })

  describe(`${name}: faults`, () => {
    test('a read without a connection rejects with GOETHE_UNAVAILABLE', async (subject) => {
      await subject.refuse()
      await assertCode('GOETHE_UNAVAILABLE', subject.open().read())
    })

    test('a change without a connection fails and changes nothing', async (subject) => {
      await subject.refuse()
      assert.equal((await subject.open().change(undefined, sample())).outcome, 'failed')
      await subject.heal()
      assert.equal(await readAgain(subject), undefined)
    })

    test('a read without an answer ends with its timeout', async (subject) => {
      const clock = manualClock()
      const coordinator = subject.open(clock)
      await coordinator.read()
      await subject.freeze()
      const reading = coordinator.read()
      clock.advance(longMs)
      await assertCode('GOETHE_UNAVAILABLE', reading)
    })

    test('a change without an answer is unknown until the next read', async (subject) => {
      const clock = manualClock()
      const coordinator = subject.open(clock)
      const token = await changed(coordinator.change(undefined, sample()))
      const outcome = await withoutAnswer(subject, clock, () =>
        coordinator.change(token, sample({ epoch: 2 })),
      )
      assert.equal(outcome.outcome, 'unknown')
      await subject.heal()
      await assertSettles(subject, token)
    })

    test('a creation without an answer is unknown until the next read', async (subject) => {
      const clock = manualClock()
      const coordinator = subject.open(clock)
      await coordinator.read()
      const outcome = await withoutAnswer(subject, clock, () =>
        coordinator.change(undefined, sample({ epoch: 2 })),
      )
      assert.equal(outcome.outcome, 'unknown')
      await subject.heal()
      await assertSettles(subject, undefined)
    })

    test('a coordinator works again after an outage', async (subject) => {
      const coordinator = subject.open()
      const token = await changed(coordinator.change(undefined, sample()))
      await subject.refuse()
      await assertCode('GOETHE_UNAVAILABLE', coordinator.read())
      await subject.heal()
      assert.equal((await untilRead(coordinator))?.token, token)
    })
  })

  describe(`${name}: ending`, () => {
    test('a signal aborts a read', async (subject) => {
      const reason = new Error('enough')
      const reading = subject.open().read(AbortSignal.abort(reason))
      await assert.rejects(reading, { code: 'GOETHE_ABORTED', cause: reason })
    })

    test('after close() reads reject and changes fail', async (subject) => {
      const coordinator = subject.open()
      await coordinator.close()
      await assertCode('GOETHE_CLOSED', coordinator.read())
      assert.equal((await coordinator.change(undefined, sample())).outcome, 'failed')
      await coordinator.close()
      assert.equal(await subject.open().read(), undefined)
    })
  })
}

interface Contender {
  coordinator: Coordinator
  record: ClusterRecord
}

async function assertOneWins(
  subject: CoordinatorSubject,
  token: string | undefined,
  contenders: readonly Contender[],
): Promise<string> {
  const outcomes = await Promise.all(
    contenders.map(({ coordinator, record }) => coordinator.change(token, record)),
  )
  const names = outcomes.map(({ outcome }) => outcome).sort()
  assert.deepEqual(names, ['changed', ...contenders.slice(1).map(() => 'refused')])
  const winner = outcomes.findIndex(({ outcome }) => outcome === 'changed')
  const won = await changed(outcomes[winner]!)
  const read = await subject.open().read()
  assert.deepEqual(read, { record: contenders[winner]!.record, token: won })
  return won
}

async function assertCode(code: string, work: Promise<unknown>): Promise<void> {
  await assert.rejects(work, { name: 'GoetheError', code })
}

/** Makes a change whose request arrives, but whose answer does not arrive before the timeout. */
async function withoutAnswer(
  subject: CoordinatorSubject,
  clock: ManualClock,
  change: () => Promise<ChangeOutcome>,
): Promise<ChangeOutcome> {
  // The connection of the last answer becomes free one turn of the event loop later. Without this
  // wait, the change would open a new connection, whose handshake could not finish, and would send
  // nothing.
  await new Promise<void>((resolve) => void setImmediate(resolve))
  const arrived = subject.loseAnswers()
  const changing = change()
  await arrived
  clock.advance(longMs)
  return changing
}

/**
 * Checks the record after a change to epoch 2 with an unknown outcome. The record is the old or the
 * new one. Of that change and another one with the same token, exactly one succeeds in the end.
 */
async function assertSettles(
  subject: CoordinatorSubject,
  token: string | undefined,
): Promise<void> {
  const coordinator = subject.open()
  const read = await untilRead(coordinator)
  if (read !== undefined && read.token !== token) {
    assert.equal(read.record.epoch, 2)
    return
  }
  const { outcome } = await coordinator.change(token, sample({ epoch: 3 }))
  const after = await coordinator.read()
  assert.equal(after?.record.epoch, outcome === 'changed' ? 3 : 2)
}

async function readAgain(subject: CoordinatorSubject): Promise<unknown> {
  return untilRead(subject.open())
}
