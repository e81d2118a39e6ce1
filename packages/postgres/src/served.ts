/** What a server needs beyond `PostgresLog`. These names may change in any version: applications must not use them. */
export { type LogProgress, ServerAccess } from './server-access.js'
