import {
  type Config,
  ConfigError,
  type ConfigSources,
  type Identity,
  type Server,
  type ServerDependencies,
  type StoreOptions,
  createLogger,
  defaultConfig,
  everybody,
  hashToken,
  loadConfig,
  newToken,
  openStore,
  printConfig,
  readConfig,
  runUntilSignal,
  settings,
  startServer,
} from '@goethe/server'
import { systemClock } from '@goethe/core'
import { useLog } from './log.js'

const sources: ConfigSources = {
  flags: { data: 'log', 'grpc-port': 0, 'http.port': 0 },
  env: { GOETHE_DURABILITY: 'os' },
  file: { path: 'goethe.yaml', text: 'durability: os' },
  otherEnv: ['GOETHE_SERVER'],
}
const storeOptions: StoreOptions = { create: false, durability: 'os', readOnly: true }

export async function useServer(): Promise<void> {
  const config: Config = readConfig(sources)
  const identity: Identity = { name: 'till', grants: [{ topics: '*', rights: ['read', 'append'] }] }
  const dependencies: ServerDependencies = {
    clock: systemClock(),
    logger: createLogger(config.log),
    space: async () => ({ freeBytes: 1, totalBytes: 1 }),
    openLog: () => openStore('log', storeOptions),
    identify: async (headers, _certificate, address) =>
      headers['authorization'] === undefined && address() === '' ? everybody : identity,
    logFor: (log) => log,
  }
  await using server: Server = await startServer(config, dependencies)
  await useLog(server.log)
  const ports: number[] = [server.addresses.grpc.port, server.addresses.http.port]
  server.logger.info('started')
  server.reload(await loadConfig({ env: {}, flags: {}, path: 'goethe.yaml' }))
  await runUntilSignal(server)
  await server.stop({ deadlineMs: 1 })
  const names: string[] = settings().flatMap(({ key, flag, env, description }) => [
    key,
    flag,
    env,
    description,
  ])
  names.push(printConfig(defaultConfig({ data: 'log' })), hashToken(newToken()))
  void [ports, server.storeState.type]
}

export const problemsOf = (error: unknown): readonly string[] =>
  error instanceof ConfigError ? error.problems : []

/** Uses every released setting with its type. */
export function useConfig({ cluster, limits, keepalive, disk, tls, auth, ...rest }: Config): void {
  const mode: 'none' | 'kubernetes' | 'etcd' | 'static' = cluster.mode
  const numbers: number[] = [
    ...Object.values(limits),
    keepalive.timeMs,
    keepalive.timeoutMs,
    keepalive.idleMs,
    keepalive.handshakeTimeoutMs,
    disk.reserveBytes,
    disk.checkIntervalMs,
    cluster.peerPort,
    cluster.minInSync,
    cluster.electionTimeoutMs,
    cluster.replicaTimeoutMs,
    rest.eventBytesMax,
    rest.queueBytesMax,
    rest.shutdown.deadlineMs,
  ]
  const files: (string | undefined)[] = [tls.cert, tls.key, tls.clientCa, rest.data]
  const switches: boolean[] = [tls.requireClientCert, rest.insecure, rest.legacy, cluster.forward]
  void [mode, numbers, files, switches, auth.tokens.length]
}
