import { buildSqlite3, installPeers } from '../src/install-peers'
import type { Suite } from '../src/suite'
import { emmettSqlite } from './contestants/emmett'
import { preparePostgreSql } from './postgresql-server'
import { scenarios } from './scenarios/all'

/** Measures events with a type and tags, and compares Goethe with event stores on SQL databases. */
export const eventsSuite: Suite = {
  name: 'events',
  description: 'Measures types, tags and commands against Emmett and an events table.',
  scenarios,
  async prepare(report, selected) {
    const versions = await installPeers(report)
    const names = selected.flatMap(({ contestants }) => contestants.map(({ name }) => name))
    if (names.includes(emmettSqlite.name)) await buildSqlite3(report)
    return { ...versions, postgresql: await preparePostgreSql(report) }
  },
  results: { json: 'events.json', chart: 'events.svg' },
}
