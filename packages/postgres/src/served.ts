/** What a server needs beyond `PostgresLog`. These names may change in any version: applications must not use them. */
export type { RemoteAction } from './remote/remote-actions.js'
export type { RemoteDelivery, RemoteWorker, Step, StepOutcome } from './remote/remote-worker.js'
export type { RemoteWorkers } from './remote/remote-workers.js'
export { type LogProgress, ServerAccess } from './server-access.js'
