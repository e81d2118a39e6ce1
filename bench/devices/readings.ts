/** The readings of electricity meters. Each has its own time and key, and arrives late. */
import { numbers } from '../postgres/laps'
import { batchSize, pseudoRandom } from '../src/payloads'

export interface Reading {
  key: string
  timeMs: number
  device: string
  wattHours: number
}

export const dayMs = 86_400_000
const yearMs = 365 * dayMs

/** The history ends here, and the reports of the devices begin. The date is fixed, so that all turns have the same readings. */
export const historyEndMs = Date.UTC(2026, 0)

export const devices: readonly string[] = numbers(200).map((number) => `c${number}`)

/** A part of the export of one year, which is sorted by time and has `total` readings. */
export function historyChunk(first: number, total: number): Reading[] {
  return numbers(batchSize, first).map((number) => {
    const timeMs = historyEndMs - yearMs + Math.floor((number * yearMs) / total)
    return reading(number % devices.length, timeMs, `export-${number}`)
  })
}

/** The devices report in turns. A report has two new readings, and repeats those of the device's last report. */
export function report(number: number): Reading[] {
  const device = number % devices.length
  return numbers(4, 2 * Math.floor(number / devices.length) - 2)
    .filter((step) => step >= 0)
    .map((step) => reading(device, historyEndMs + step * 800_000 + device, `c${device}-${step}`))
}

/** Returns a function that names the next device, and a random time of the history. */
export function lookups(): () => [device: string, timeMs: number] {
  const random = pseudoRandom()
  let count = 0
  return () => [devices[count++ % devices.length]!, historyEndMs - Math.floor(random() * yearMs)]
}

function reading(device: number, timeMs: number, key: string): Reading {
  const wattHours = Math.floor((timeMs - historyEndMs) / 9000) + 4_000_000 + device
  return { key, timeMs, device: devices[device]!, wattHours }
}
