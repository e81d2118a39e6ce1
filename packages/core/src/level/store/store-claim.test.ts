import { MemoryLevel } from 'memory-level'
import { expect, it, vi } from 'vitest'
import { EventLog } from '../../index.js'

it.each([10, 0])(
  'logs in many sublevels do not count against a limit of %i listeners',
  async (limit) => {
    using warn = vi.spyOn(process, 'emitWarning')
    const root = new MemoryLevel().setMaxListeners(limit)
    const logs = await Promise.all(
      Array.from({ length: 12 }, (_, tenant) => EventLog.open(root.sublevel(`tenant-${tenant}`))),
    )
    await Promise.all(logs.map((log) => log.close()))
    expect(warn).not.toHaveBeenCalled()
    expect(root.getMaxListeners()).toBe(limit)
  },
)
