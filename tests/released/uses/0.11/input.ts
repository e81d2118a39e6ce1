import type { EventLogApi } from '@goethe/core'
import { type EventOptions, EventParser, EventSorter, ImportPlan, InputError, isLate, lastIdOf } from '@goethe/input'

export function ofBank(skipped: string[]): EventOptions {
  return {
    timeField: 'day',
    timeFormat: 'DD.MM.YYYY',
    timeZone: 'Europe/Berlin',
    skipLines: 2,
    columns: ['day', 'cents'],
    allowShortRows: true,
    dataAsText: true,
    newestFirst: true,
    onBadRow(error) {
      if (error.concernsAllRows) throw new InputError(error.message, { concernsAllRows: true })
      skipped.push(error.message)
    },
  }
}

export function report(options: EventOptions): Promise<void> {
  return new EventParser(options, { topic: 'payments', isImport: true, onNote: async () => undefined }).reportClockChanges()
}

export const sorter = (): EventSorter => new EventSorter(undefined, { newestFirst: true })

export function dryRun(resumeAfter: bigint): Promise<string[]> {
  return new ImportPlan(undefined, { resume: true, resumeAfter, add: true, allowLate: false, comparesTimes: true }).end()
}

export async function comesLate(log: EventLogApi, time: bigint): Promise<boolean> {
  return isLate(time, await lastIdOf(log))
}
