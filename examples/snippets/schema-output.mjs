import { EventLog } from 'goethe/core'
import { withSchemas } from 'goethe/schemas'
import { MemoryLevel } from 'memory-level'
import { z } from 'zod'

const log = await EventLog.open(new MemoryLevel())

//#region
const Uploaded = {
  schema: z.object({ size: z.string().transform(Number) }),
  output: z.object({ size: z.number() }),
}
const checked = withSchemas(log, { Uploaded })
await checked.append('files', { type: 'Uploaded', data: { size: '512' } })
for await (const { data } of checked.read('files')) console.log(data.size + 1) //=> 513
//#endregion
