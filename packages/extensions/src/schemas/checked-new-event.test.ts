import { EventLog } from '@goethe/core'
import { MemoryLevel } from 'memory-level'
import { expect, test } from 'vitest'
import { z } from 'zod'
import { withSchemas } from './with-schemas.js'

test.each([false, true])(
  'with exact: %s, content that JSON loses is refused also beside a default',
  async (exact) => {
    await using stored = await EventLog.open(new MemoryLevel())
    const Failed = z.object({ error: z.unknown(), retries: z.number().default(0) })
    const log = withSchemas(stored, { Failed }, { exact })
    const error = Object.assign(new Error('declined'), { code: 402 })
    for (const data of [{ error }, { error, retries: 1 }])
      await expect(log.append('a', { type: 'Failed', data })).rejects.toThrow('is an Error')
    await log.append('a', { type: 'Failed', data: { error: error.message } })
    expect((await log.seek('a', 'start'))!.data).toEqual({ error: 'declined', retries: 0 })
  },
)
