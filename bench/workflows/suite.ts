import { preparePostgreSql } from '../events/postgresql-server'
import { distant } from '../postgres/distant'
import { serve } from '../postgres/server'
import { installPeers } from '../src/install-peers'
import type { Suite } from '../src/suite'
import { manyRuns, manyRunsWithUndos, oneRun, oneRunWithUndos } from './rates'
import { statementsOfRun } from './statements'
import { waitingRuns } from './waiting'

/** Measures workflows against those of DBOS, on the same server. */
export const workflowsSuite: Suite = {
  name: 'workflows',
  description: 'Measures workflows in PostgreSQL against DBOS, and what waiting runs cost.',
  scenarios: [
    statementsOfRun,
    oneRun,
    manyRuns,
    distant(oneRun),
    distant(manyRuns),
    oneRunWithUndos,
    manyRunsWithUndos,
    waitingRuns,
  ],
  rounds: 1,
  async prepare(report) {
    return { ...(await installPeers(report)), postgresql: await preparePostgreSql(report) }
  },
  serve: (directory, { selected }) => serve(directory, selected),
  results: { json: 'workflows.json', chart: 'workflows.svg' },
}
