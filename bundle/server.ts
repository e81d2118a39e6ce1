/** `goethe/server`: serves a log that the application has open. The index of the server would load LevelDB. */
export type {
  Authorize,
  Caller,
  CallerGrant,
} from '../packages/server/src/auth/application-callers.js'
export { hashToken } from '../packages/server/src/auth/tokens.js'
export type {
  AuthConfig,
  CertificateConfig,
  GrantConfig,
  JwtConfig,
  TokenConfig,
} from '../packages/server/src/config/config-auth.js'
export { ConfigError } from '../packages/server/src/config/config-error.js'
export type {
  HandlerSettings,
  ServeSettings,
} from '../packages/server/src/config/serve-settings.js'
export type { ServableLog, WrappedLog } from '../packages/server/src/given-log.js'
export { type Handler, type HandlerOptions, createHandler } from '../packages/server/src/handler.js'
export type { Reply } from '../packages/server/src/http/mounted/node-exchange.js'
export type { Grant, Right } from '../packages/server/src/identity.js'
export { type LogServer, serve } from '../packages/server/src/serve.js'
export type { Address } from '../packages/server/src/server-context.js'
