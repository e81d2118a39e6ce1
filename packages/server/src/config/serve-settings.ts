/** The settings of a server whose log the application has opened. */
import { ArgumentError } from '@goethe/core'
import { describeValue } from '@goethe/core/internal/arguments'
import type { Grant } from '../identity.js'
import type { CertificateConfig, JwtConfig, TokenConfig } from './config-auth.js'
import { ConfigError } from './config-error.js'
import { rawValues } from './config-sources.js'
import type { Config } from './config.js'
import { readConfig } from './read-config.js'

/** As in the file, a number may be a text, such as '64 MiB' or '10s'. */
type Some<Group> = {
  readonly [Key in keyof Group]?:
    | (Key extends 'grants'
        ? readonly Grant[]
        : Group[Key] extends number
          ? number | string
          : Readonly<Group[Key]>)
    | undefined
}

/** The settings of the configuration file, without those that open a log. docs/reference/settings.md describes them. */
export interface ServeSettings {
  grpc?: Some<Config['grpc']> | undefined
  http?: Some<Config['http']> | undefined
  insecure?: boolean | undefined
  tls?: Some<Config['tls']> | undefined
  auth?:
    | {
        tokens?: readonly Some<TokenConfig>[] | undefined
        jwt?: Some<JwtConfig> | undefined
        certificates?: readonly Some<CertificateConfig>[] | undefined
      }
    | undefined
  limits?: Some<Config['limits']> | undefined
  keepalive?: Some<Config['keepalive']> | undefined
  shutdown?: Some<Config['shutdown']> | undefined
  /** The messages of the server. Its default level is 'warn' here. */
  log?: Some<Config['log']> | undefined
  legacy?: boolean | undefined
  legacySharing?: boolean | undefined
}

/** The settings that apply without a port of the server's own. */
export interface HandlerSettings extends Pick<ServeSettings, 'shutdown' | 'log'> {
  limits?:
    | Some<
        Omit<
          Config['limits'],
          'connectionsMax' | 'streamsPerConnection' | 'failedAttemptsPerMinute'
        >
      >
    | undefined
  keepalive?: ServeSettings['keepalive']
}

const ofHandlers = /^(keepalive|shutdown|log)\.|^limits\.(message|inFlight|tails|requests)/
const ofPorts = /^(grpc|http|insecure|tls|auth|limits|legacy|legacySharing)\b/

/** Throws ConfigError, also for a setting that would have no effect. */
export function readServeSettings(settings: ServeSettings, isMounted: boolean): Config {
  if (typeof settings !== 'object' || settings === null) {
    throw new ArgumentError(
      `The settings must be an object such as { http: { port: 1338 } }; got ${describeValue(settings)}`,
    )
  }
  const { values } = rawValues({ settings })
  const problems = [...values.keys()].flatMap((key) => {
    if (ofHandlers.test(key)) return []
    if (!ofPorts.test(key))
      return `The setting '${key}' is for opening a log, but this log is already open: remove it, and pass such options where you open the log`
    return isMounted
      ? `A handler has no setting '${key}', because your application accepts the connections and 'authorize' admits the callers: remove it, or use serve()`
      : []
  })
  if (problems.length > 0) throw new ConfigError(problems)
  const flags = {
    'log.level': values.has('log.level') ? undefined : 'warn',
    // The log has its own limit, which need not fit into a message.
    eventBytesMax: 1,
    // The application decides for which host names it answers.
    'http.allowedHosts': isMounted ? '*' : undefined,
  }
  return readConfig({ settings, flags })
}
