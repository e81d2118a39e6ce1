/** The operations of projections.sql. */
import type { FailedEvent, ProjectionDescription } from '@goethe/core/internal/api'
import type { Id, Search } from './fields.js'

export interface ReportOperations {
  report_projection: {
    request: Partial<Heartbeat> & {
      report: ReportColumns & { key: string; names: string }
      countMax: number
      lowerVersionMs: number
      /** JSON. */
      goneMessage: string
    }
    /** False if the list has no room for the projection. */
    answer: boolean
  }
  note_projection_instance: { request: Heartbeat; answer: void }
  remove_projection: { request: { key: string }; answer: void }
  list_projections: { request: { stepsMax: number; eventsMax: number }; answer: ListedProjection[] }
}

interface Heartbeat {
  readonly key: string
  /** JSON. */
  readonly instance: string
  readonly isRunning: boolean
  readonly silenceMs: number
}

/** Columns of the table `projections`. */
export interface ReportColumns {
  readonly search: Search
  readonly version: number
  readonly last_id: Id | undefined
  readonly state: string
  readonly error: object | undefined
  /** JSON. */
  readonly message: string | undefined
}

export interface ListedProjection extends Pick<
  ProjectionDescription,
  'version' | 'state' | 'lag' | 'isLagPartial' | 'lagMs'
> {
  readonly names: string
  readonly lastId: Id
  readonly updatedAt: Id
  readonly isRunning: boolean | null
  readonly error: ListedError | null
  readonly message: string | null
}

export interface ListedError {
  readonly at: Id
  readonly attempts: number
  readonly event?: Omit<FailedEvent, 'id'> & { readonly id: Id }
}
