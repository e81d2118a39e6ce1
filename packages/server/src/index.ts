export { hashToken, newToken } from './auth/tokens.js'
export { describeClusterMetrics } from './cluster/described-metrics.js'
export { defaultConfig, readConfig } from './config/read-config.js'
export { ConfigError } from './config/config-error.js'
export { loadConfig } from './config/config-file.js'
export { printConfig } from './config/config-print.js'
export { settings } from './config/config-settings.js'
export { expectationOf } from './config/config-value.js'
export { startServer } from './goethe.js'
export { type Handler, type HandlerOptions, createHandler } from './handler.js'
export { type LogServer, serve } from './serve.js'
export { type SocketServer, type SocketServerOptions, serveSockets } from './socket-server.js'
export { everybody } from './identity.js'
export { createLogger } from './observe/log-writer.js'
export { openLog as openStore } from '@goethe/store'
export { runUntilSignal } from './run-until-signal.js'
export type { Authorize, Caller } from './auth/application-callers.js'
export type { HandlerSettings, ServeSettings } from './config/serve-settings.js'
export type { ServableLog, WrappedLog } from './given-log.js'
export type { Config } from './config/config.js'
export type {
  AuthConfig,
  CertificateConfig,
  GrantConfig,
  JwtConfig,
  TokenConfig,
} from './config/config-auth.js'
export type { Setting } from './config/config-settings.js'
export type { ConfigSources } from './config/config-sources.js'
export type { Kind } from './config/config-value.js'
export type { Server, ServerDependencies } from './goethe.js'
export type { Reply } from './http/mounted/node-exchange.js'
export type { Grant, Identity, Right } from './identity.js'
export type { Logger } from './observe/log-writer.js'
export type { OpenLogOptions as StoreOptions } from '@goethe/store'
export type { SignalSource } from './run-until-signal.js'
export type {
  BlockReader,
  ServedConsumer,
  ServedCursor,
  ServedCursorOptions,
  ServedLog,
} from './store/served-log.js'
export type { StoreState, StoreTrouble } from './store/log-store.js'
export type { Address } from './server-context.js'
export type { Identify } from './identity.js'
