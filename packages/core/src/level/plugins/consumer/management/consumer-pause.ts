/** Pauses and resumes a consumer. The pause is a field of its cursor, so it goes wherever the cursor goes. */
import type { ReadTopics } from '../../../../contract/api/read-api.js'
import { checkPauseConsumer } from '../../../../contract/consumer/pause.js'
import type { CursorRecord } from '../../../../contract/format/cursor-record.js'
import type { CursorStore } from '../../../cursor/cursor-store.js'
import type { ConsumerGroups } from '../consumer-groups.js'

export async function storePause(
  { cursors, groups }: { cursors: CursorStore; groups: ConsumerGroups },
  selector: ReadTopics,
  consumer: string,
  state: 'paused' | 'resumed',
): Promise<void> {
  const { name } = checkPauseConsumer(selector, consumer)
  const change = (record: CursorRecord): CursorRecord => {
    groups.assertExists(name, consumer, record)
    return { ...record, paused: state === 'paused' || undefined }
  }
  await cursors.inTurn(name, consumer, undefined, async () => {
    await cursors.change(name, consumer, change)
    cursors.tell(name, consumer, state)
  })
}
