import type { EventLogApi } from '@goethe/core'
import { type EventOptions, EventSorter, ImportPlan, type InputEvent } from '@goethe/input'

export function sorting(options: EventOptions): EventOptions {
  return { ...options, sort: true }
}

export function plan(log: EventLogApi, options: ConstructorParameters<typeof ImportPlan>[1]): ImportPlan {
  return new ImportPlan(log, { ...options, sort: true })
}

export async function* sort(events: InputEvent[], signal: AbortSignal): AsyncGenerator<[string, InputEvent]> {
  const sorter = new EventSorter(2 ** 20)
  for (const event of events) await sorter.add(event, `line ${sorter.count + 1}`)
  for await (const { event, place } of sorter.sorted(signal)) yield [place, event]
  await sorter.close()
}
