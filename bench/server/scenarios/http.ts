import { mustEqual } from '../../src/measure'
import type { Scenario } from '../../src/scenario'
import { contestant } from '../contestant'
import { goethe } from '../contestants/goethe'
import type { EventServer } from '../event-server'
import { h2load } from '../h2load'

const flags = ['--h1', '-c64', '-H', 'content-type: application/json']
const body = Buffer.from(JSON.stringify({ note: 'x'.repeat(89) }))
const urlOf = ({ httpPort }: EventServer): string =>
  `http://127.0.0.1:${httpPort}/v1/topics/orders/events`

const appends = contestant({ ...goethe, name: 'Goethe, append an event' }, 'fsync', (server, run) =>
  h2load({ url: urlOf(server), flags, body }, run),
)

const pages = contestant(
  { ...goethe, name: 'Goethe, read 10 events' },
  'fsync',
  async (server, run) => {
    const client = await server.connect()
    for (let at = 0; at < 1000; at++) await client.appendBatch(new Array<Buffer>(30).fill(body))
    await client.close()
    const url = `${urlOf(server)}?limit=10`
    const page = (await (await fetch(url)).json()) as { events: unknown[] }
    mustEqual('Events on a page', page.events.length, 10)
    return h2load({ url, flags }, run)
  },
)

export const httpScenario: Scenario = {
  name: 'http',
  title: 'HTTP requests by h2load, 64 connections, 100-byte events',
  unit: 'requests/s',
  contestants: [pages, appends],
  goals: [{ ours: pages.name, theirs: appends.name, atLeast: 1 }],
}
