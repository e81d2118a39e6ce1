import type { EventLog } from 'goethe'
import { getGoetheEventStore } from 'goethe/emmett'
import { liveResponse, toEventStream } from 'goethe/event-stream'
import { withEventSpan, withTracing } from 'goethe/opentelemetry'
import { type LevelDatabase, Projection, levelStore } from 'goethe/projections'
import { type StandardSchemaV1, withSchemas } from 'goethe/schemas'
import { allIdle } from 'goethe/testing'
import { type Run, workflowRuns, workflows } from 'goethe/workflows'

export async function project(log: EventLog, Placed: StandardSchemaV1<{ cents: number }>, level: LevelDatabase): Promise<void> {
  const checked = withSchemas(withTracing(log), { Placed })
  await checked.append('orders', { type: 'Placed', data: { cents: 100 } })
  for await (const event of checked.read('orders')) await withEventSpan(event, () => event.data.cents.toFixed())
  await new Projection(log, 'orders', { store: levelStore(level, 'totals'), apply: (events) => events.length }).catchUp()
}

export async function live(log: EventLog, request: Request): Promise<Response[]> {
  return [await liveResponse(log, 'orders', request), new Response(toEventStream(log.read('orders', { follow: true })))]
}

export async function withEmmett(log: EventLog): Promise<void> {
  await getGoetheEventStore(log).appendToStream('order-1', [{ type: 'Placed', data: {} }])
}

export async function pay(log: EventLog): Promise<string> {
  const flows = workflows(log, { pay: (run: Run, cents: number) => run.step('charge', () => cents) })
  await flows.start('pay', 'order-1', 100)
  await using worker = await flows.work()
  await allIdle(log, [worker])
  return (await workflowRuns(log).describe('order-1')).state
}
