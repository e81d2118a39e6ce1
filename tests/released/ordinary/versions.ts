/** The two versions on which the programs run. */
import { connect } from '@goethe/client'
import { connect as connectWeb } from '@goethe/client/web'
import * as core from '@goethe/core'
import * as schemas from '@goethe/extensions/schemas'
import { openLog } from '@goethe/store'
import { workflowRuns, workflows } from '@goethe/workflows'
import { readConfig } from '../../../packages/server/src/config/read-config.js'
import { startServer } from '../../../packages/server/src/goethe.js'
import { serve } from '../../../packages/server/src/serve.js'
import { buildReleasedLibrary } from '../../../scripts/programs/released-engine.ts'

export const today = {
  connect,
  connectWeb,
  openLog,
  readConfig,
  serve,
  startServer,
  workflowRuns,
  workflows,
  ...core,
  ...schemas,
}

export type Goethe = typeof today

export async function loadLastRelease(): Promise<Goethe> {
  const url = await buildReleasedLibrary(`
    export { connect } from '@goethe/client'
    export { connect as connectWeb } from '@goethe/client/web'
    export * from '@goethe/core'
    export * from '@goethe/extensions/schemas'
    export { openLog } from '@goethe/store'
    export { workflowRuns, workflows } from '@goethe/workflows'
    export { readConfig } from './packages/server/src/config/read-config.js'
    export { startServer } from './packages/server/src/goethe.js'
    export { serve } from './packages/server/src/serve.js'`)
  return (await import(url)) as Goethe
}
