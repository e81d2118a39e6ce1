import { setImmediate } from 'node:timers/promises'
import { expect, it, onTestFinished, vi } from 'vitest'
import { LogEvent } from '../api/log-event.js'
import { GoetheError } from '../errors.js'
import type { SettlingAction } from './base-delivery.js'
import { DeliveryShell } from './delivery-shell.js'

class NotedDelivery extends DeliveryShell {
  readonly sent: string[] = []

  constructor() {
    super(new LogEvent(1n, 1, 'jobs', new Uint8Array(0)), 1)
  }

  protected async sendSettlement({ action }: SettlingAction): Promise<void> {
    this.sent.push(action)
  }

  protected sendExtension(): void {}
}

it('sends only the first of several nacks and postponements, and resolves all', async () => {
  const delivery = new NotedDelivery()
  await Promise.all([delivery.nack(), delivery.nack(), delivery.postpone({ delayMs: 1 })])
  expect(delivery.sent).toEqual(['nack'])
})

it('repeats the outcome of an ack, also after a later nack', async () => {
  const delivery = new NotedDelivery()
  await Promise.all([delivery.ack(), delivery.nack(), delivery.ack()])
  expect(delivery.sent).toEqual(['ack'])
})

it('rejects a late ack, but does not end a process that ignores it', async () => {
  const onUnhandled = vi.fn<() => void>()
  process.on('unhandledRejection', onUnhandled)
  onTestFinished(() => void process.off('unhandledRejection', onUnhandled))
  const delivery = new NotedDelivery()
  await delivery.nack()
  const late = delivery.ack()
  await setImmediate()
  expect(onUnhandled).not.toHaveBeenCalled()
  await expect(late).rejects.toMatchObject({ code: 'GOETHE_DELIVERY_EXPIRED' })
})

it('rejects every action after its worker has given the event back', async () => {
  const delivery = new NotedDelivery()
  delivery.giveUp(new GoetheError('GOETHE_CLOSED', 'The worker was closed'))
  const expired = { code: 'GOETHE_DELIVERY_EXPIRED' }
  await expect(delivery.ack()).rejects.toMatchObject(expired)
  await expect(delivery.nack()).rejects.toMatchObject(expired)
  await expect(delivery.postpone({ delayMs: 1 })).rejects.toMatchObject(expired)
  expect(delivery.sent).toEqual(['postpone'])
})
