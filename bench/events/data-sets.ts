import type { EventLog, NewEvent } from '@goethe/core'
import { mkdir } from 'node:fs/promises'
import { join } from 'node:path'
import { compact } from '../src/data-sets'
import { batchSize, payloadBatches } from '../src/payloads'
import type { DataSet, Scale } from '../src/scenario'
import { eachInFlight } from './in-flight'
import { taggedBatches } from './tagged-events'
import { backgroundWork } from '../src/rest'

export const plainTopic = 'orders'
export const taggedTopic = 'tagged orders'

/** A log that has only plain events. */
export const plainLog = (data: string) => join(data, 'plain')
/** A log that has as many tagged events in another topic. */
export const mixedLog = (data: string) => join(data, 'mixed')

export const scanEvents = (scale: Scale) => scale.events(1_000_000)

/** For scans: a million events of each kind. */
export const plainAndTagged: DataSet = {
  name: 'plain-and-tagged',
  async build(directory, scale) {
    const plain = payloadBatches(100)
    const tagged = taggedBatches()
    const batches = scanEvents(scale) / batchSize
    const fillPlain = async (log: EventLog): Promise<void> => {
      for (let index = 0; index < batches; index++) {
        await log.append(plainTopic, plain[index % plain.length]!)
      }
    }
    await buildLog(plainLog(directory), fillPlain)
    await buildLog(mixedLog(directory), async (log) => {
      for (let index = 0; index < batches; index++) {
        await log.append(plainTopic, plain[index % plain.length]!)
        await log.append(taggedTopic, tagged[index % tagged.length]!)
      }
    })
  },
}

/** Appended one by one with 100 in flight, as by commands. */
export const singlesLog = (data: string) => join(data, 'singles')
/** Appended in batches of 1,000, as by an import. */
export const batchesLog = (data: string) => join(data, 'batches')

export const eventsOfOrder = 10
export const ordersOf = (scale: Scale) => scale.events(10_000_000) / eventsOfOrder
export const orderTag = (order: number) => `order:${order}`

/** For searches: ten million events. Those of an order are as far apart as possible. */
export const tenMillionTagged: DataSet = {
  name: 'ten-million-tagged',
  async build(directory, scale) {
    const payloads = payloadBatches(100).flat()
    const orders = ordersOf(scale)
    const events = orders * eventsOfOrder
    const eventAt = (index: number): NewEvent => {
      const order = index % orders
      const tags = [orderTag(order), `customer:${order % (orders / 10)}`]
      return { type: 'ItemAdded', tags, payload: payloads[index % payloads.length]! }
    }
    await buildLog(singlesLog(directory), (log) =>
      eachInFlight(events, 100, (index) => log.append(plainTopic, eventAt(index))),
    )
    await buildLog(batchesLog(directory), async (log) => {
      for (let first = 0; first < events; first += batchSize) {
        const batch = Array.from({ length: batchSize }, (_, index) => eventAt(first + index))
        await log.append(plainTopic, batch)
      }
    })
  },
}

async function buildLog(directory: string, fill: (log: EventLog) => Promise<void>) {
  const { openLog } = await import('../src/stores/goethe')
  await mkdir(directory, { recursive: true })
  const { db, log, close } = await openLog(directory, 'os')
  await fill(log)
  await backgroundWork()
  await compact(db)
  await close()
}
