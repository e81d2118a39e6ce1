import type { MemberStore } from '../src/record.js'
import type { Client } from './client.js'
import type { ClientWorld } from './client-world.js'
import type { Consumer } from './consumer.js'
import type { SimulatedMember } from './simulated-member.js'

/** What faults and operators see and change. `World` describes each part. */
export interface FaultWorld extends ClientWorld {
  readonly clients: readonly Client[]
  readonly consumers: readonly Consumer[]
  readonly discovered: Set<string>
  readonly removing: Set<string>
  minInSyncAsked: number
  survivor: string | undefined
  readonly recordLost: boolean
  readonly inDoubt: boolean
  readonly lasting: readonly SimulatedMember[]
  mayLose(storeId: string): boolean
  exists(store: MemberStore): boolean
}
