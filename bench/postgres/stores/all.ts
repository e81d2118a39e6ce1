import { emmett } from './emmett'
import { eventsTable } from './events-table'
import { byTag, byTopic } from './goethe'
import type { StockedKind } from './order-store'

export const logs: readonly StockedKind[] = [byTopic, byTag]
export const allStores: readonly StockedKind[] = [...logs, eventsTable, emmett]
