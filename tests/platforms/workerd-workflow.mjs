// A Worker that appends, consumes and runs a workflow in each request.
import { openPostgresLog } from 'goethe/postgres'
import { workflows } from 'goethe/workflows'
import { Pool } from 'pg'

// These only have to load.
import 'goethe/core'
import 'goethe/event-stream'
import 'goethe/projections'
import 'goethe/schemas'
import 'goethe/web'

async function ship(run, item) {
  await run.sleep('wait', 10)
  return run.step('pack', () => `${item} is packed`)
}

export default {
  async fetch(request, env) {
    const item = await request.text()
    const pool = new Pool({ connectionString: env.DATABASE_URL, max: 5 })
    const log = await openPostgresLog(pool)
    const flows = workflows(log, { ship })
    const worker = await flows.work()
    const consumer = log.consumer('parcels', 'shipping')
    const running = consumer.run((event) => flows.start('ship', event.text(), event.text()))
    await log.append('parcels', item)
    await consumer.idle()
    const result = await flows.result(item)
    await Promise.all([consumer.close(), running, worker.close()])
    await log.close()
    await pool.end()
    return new Response(result)
  },
}
