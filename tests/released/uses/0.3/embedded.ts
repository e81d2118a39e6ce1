import { repairLog as repairAny } from '@goethe/cluster/repair'
import { type ByteSink, type LogFeature, type ScheduleClock, holdFormat } from '@goethe/core'
import { type SharedLog, openConsolePort, openSharedLog } from '@goethe/shared'
import { type RepairReport, SegmentLevel, openLog, repairLog } from '@goethe/store'

export async function open(scheduleClock: ScheduleClock, sink: ByteSink): Promise<unknown[]> {
  const allowed: LogFeature[] = ['attributes', 'segments', 'merges', 'packs', 'schedules']
  await openLog('a', { holdScheduled: () => true, keepFormat: holdFormat() })
  await using log = await openLog('b', {
    holdScheduled: true,
    scheduleClock,
    keepFormat: holdFormat(allowed),
    reserveBytes: 0,
  })
  log.on('consumerNarrowed', ({ consumer }) => consumer.trim())
  await log.appendDue()
  await log.waitForErasure({ upTo: 1n })
  await log.exportTo(sink, { onDamage: (error) => error.code })
  for await (const step of log.verify()) if (step.type === 'problem') step.file?.trim()
  await new SegmentLevel('c', { reserveBytes: 0 }).close()
  const { features, pendingErasures, scheduledOverdueMs } = log.status()
  return [features, pendingErasures, scheduledOverdueMs, log.bucket?.status()]
}

export async function share(): Promise<unknown[]> {
  const log: SharedLog = await openSharedLog('log', { create: false })
  await log.append('orders', 'Faust')
  await using port = await openConsolePort('log', { isTool: true })
  return [log.id, log.isOwner, port.link.href, port.singleUseLink.href]
}

export async function repair(signal: AbortSignal): Promise<RepairReport> {
  await repairAny('member', { to: 'repaired-member' })
  return repairLog('log', { to: 'repaired', onProgress: ({ entries }) => entries, signal })
}
