/** The operations of remote-workers.sql and remote-steps.sql. */
import type { ConsumeAnswer, SettlementRow, WorkerRequest } from './consumers.js'
import type { CursorName, Flag, Id } from './fields.js'

export interface RemoteOperations {
  find_remote_worker: {
    request: { id?: string; instance?: string; program?: string | undefined }
    answer: FoundWorker
  }
  add_remote_worker: {
    request: WorkerNames & { team: number; definition: string }
    answer: FoundWorker
  }
  redefine_remote_worker: { request: { id: string; definition: string }; answer: FoundWorker }
  dismiss_program: { request: { program: string }; answer: string[] }
  held_deliveries: {
    request: CursorName & { worker: string; numbers?: readonly number[] | undefined }
    answer: Held[]
  }
  remote_step: {
    request: WorkerRequest &
      StepRequest & {
        worker: string
        holder?: string | undefined
        earliest?: Id | undefined
        /** The last number that the server has seen of this worker. */
        usedTo: number
        maxInFlight: number
        actions: Readonly<Record<number, ActionRow>>
        burials: readonly SettlementRow[]
      }
    answer: StepAnswer
  }
}

export interface WorkerNames {
  /** A new UUID, for the case that the worker begins. */
  readonly id: string
  /** All requests with the same one share a worker. */
  readonly instance: string
  /** The name by which `dismiss` finds the worker. */
  readonly program?: string | undefined
  /** Lets a program that has left come back. */
  readonly reusesName?: Flag
}

export interface FoundWorker {
  readonly id: string | null
  readonly instance: string
  readonly definition: string
  readonly team: number
  readonly lastNumber: number
  /** True if it has left and keeps no delivery. Version 7 of the schema does not say. */
  readonly hasEnded?: boolean | null
  readonly hasProgramLeft: boolean
}

/** The answer of `describe_held`. */
export interface Held {
  readonly worker: string
  readonly number: number
  readonly token: string
  readonly attempt: number
  readonly isBegun: boolean
  readonly id: Id
  readonly topic: string
  readonly sequence: number
  readonly isReplay: boolean
  /** Only after a timeout. */
  readonly overdueMs?: number
}

/** What differs between the steps of a worker. */
export interface StepRequest {
  /** The program has begun the deliveries up to this number. */
  readonly begunTo?: number | undefined
  readonly claim?: StepClaim | undefined
  /** Gets the next deliveries above this number again, if there are any, instead of new ones. */
  readonly resendAfter?: number | undefined
  readonly lease?: string
  /** How many events the program waits for, and how many more it would prefetch. */
  readonly wanted?: number
  readonly ahead?: number
  readonly aheadMs?: number | undefined
  readonly searches?: Flag
  /** Leaves the other workers their share of a few events. */
  readonly shares?: Flag
  /** Only the first lease counts an attempt. */
  readonly beginsOne?: Flag
  /** The last delivery that the program has received. */
  readonly leaves?: number
  readonly timesOut?: Flag
  /** The settlements that make dead letters. */
  readonly burials?: readonly SettlementRow[]
}

export interface StepClaim {
  /** The number of the request. The claim fails if a later one has come first. */
  readonly turn?: number | undefined
  /** The deliveries after this number have not arrived. They go back, unless the step resends them. */
  readonly received?: number | undefined
  /** Continues a worker that a server has given up. */
  readonly returns?: Flag
}

/** `remote_settlements` adds the fields that an action lacks. */
export interface ActionRow extends Partial<Omit<SettlementRow, 'action'>> {
  readonly action: SettlementRow['action'] | 'check'
  /** The program has not asked for it. */
  readonly isLost?: Flag
}

/** The state of a worker after a step. */
export interface WorkerStanding {
  /** The numbers of all deliveries that have not ended. */
  readonly held: readonly number[]
  /** The numbers of the actions whose deliveries have ended without an ack, a nack or a postponement. */
  readonly expired: readonly number[]
  readonly lastNumber: number
  /** If the step has sent deliveries again, the last of their numbers. Further ones may follow. */
  readonly resentTo?: number | null
  /** False once the worker has left, or another object has claimed it. */
  readonly isHolder: boolean
  readonly isPaused: boolean
}

export interface StepAnswer extends Omit<ConsumeAnswer, 'fenced'>, WorkerStanding {
  readonly fenced?: ConsumeAnswer['fenced'] | 'forgotten'
  readonly overdue?: readonly Held[]
  /** The time of the cursor. */
  readonly time: Id
  readonly hadRoom: boolean
  /** The time until the first of its own leases runs out. */
  readonly timeoutInMs: number | null
  /** The numbers of the settlements that this step has stored. */
  readonly applied: readonly number[]
  readonly numbers: Readonly<Record<string, number>>
}
