import { grpcListener, isInPostgres } from '../server/status.js'
import { serverOptions } from './commands.js'

/** A command that names no log would read the default server, which may have another one. */
export function logOptions(): string {
  const grpc = grpcListener.value
  if (grpc !== undefined) return serverOptions(location.hostname, grpc)
  return isInPostgres.value ? '--postgres "$GOETHE_POSTGRES"' : '--data "$GOETHE_DATA"'
}
