import { isGoetheError } from '@goethe/core'
import type { Config, Server } from '@goethe/server'
import { Command } from 'commander'
import { bucketFailure, isAboutBucket } from '../opening/bucket-place.js'
import { startServer } from '../opening/directory-openers.js'
import { exitCode } from '../output/exit-code.js'
import { Failure, messageOf } from '../output/failure.js'
import { fired } from '../serve/fired.js'
import { collectSeldom } from '../serve/heap-growth.js'
import { clientVariables } from '../opening/log-place.js'
import { withManual } from '../output/manual.js'
import { serveBanner } from '../serve/serve-banner.js'
import { settingOption, typedSettings } from '../serve/serve-options.js'
import type { Shell } from '../shell.js'

interface Options {
  config?: string
  printConfig?: true
}

type ServerPackage = typeof import('@goethe/server')

export async function serveCommand(shell: Shell): Promise<Command> {
  const command = new Command('serve').description('Start a server for a log.').usage('[options]')
  const server = await import('@goethe/server')
  const settings = server.settings()
  command
    .option('-c, --config <file>', 'configuration file in YAML or JSON (GOETHE_CONFIG)')
    .option('--print-config', 'print the resulting configuration as YAML and exit')
    .action(async ({ config: path, printConfig }: Options) => {
      const read = () => readConfig(shell, server, path, typedSettings(command, settings))
      const config = await read()
      if (printConfig) return shell.output.write(server.printConfig(config))
      // This lets the heap of V8 grow further between two garbage collections.
      collectSeldom()
      await serve(shell, server, config, read)
    })
  for (const setting of settings) command.addOption(settingOption(setting))
  return withManual(command, {
    details: [
      `Flags override environment variables (GOETHE_GRPC_PORT for --grpc-port), which override the
configuration file. Sizes look like 64MiB, times like 500ms, 10s or 5m. Settings of type <json> are
easier to write in the file.

By default, the server listens on loopback only. To listen on other addresses, it needs TLS and
authentication, or --insecure if a proxy in front of it provides both.

On SIGHUP, the server reads its configuration again and applies the settings under auth.

On Ctrl-C or SIGTERM, the server accepts no new requests, finishes the current ones, and exits with
code 0. It logs to standard output, one JSON object per line.

With --postgres, any number of equal servers serve one log, and none needs a disk. Put an address
with a password into GOETHE_POSTGRES, because other users of the machine can see flags.

With --bucket, it exits with code 1 if the bucket lacks its last writes, or another writer takes it.`,
    ],
    examples: [
      ['goethe serve --data my-log', 'start a server for programs on this machine'],
      ['goethe serve --postgres postgres://localhost/shop', 'serve a log in PostgreSQL'],
      ['goethe serve --print-config > goethe.yaml', 'write a configuration file with all settings'],
      ['goethe serve --config goethe.yaml', 'start a server with a configuration file'],
    ],
  })
}

async function readConfig(
  { environment, output }: Shell,
  server: ServerPackage,
  path: string | undefined,
  typed: Record<string, unknown>,
): Promise<Config> {
  const hasFile = path !== undefined || (environment['GOETHE_CONFIG'] ?? '') !== ''
  const isFormatConfigured =
    hasFile || 'log.format' in typed || environment['GOETHE_LOG_FORMAT'] !== undefined
  // On a terminal, the log is text for people, unless the user has configured a format.
  const flags =
    output.isTerminal && !isFormatConfigured ? { ...typed, 'log.format': 'text' } : typed
  try {
    return await server.loadConfig({
      flags,
      env: environment,
      otherEnv: clientVariables,
      ...(path === undefined ? {} : { path }),
    })
  } catch (error) {
    throw explained(server, error)
  }
}

async function serve(
  shell: Shell,
  server: ServerPackage,
  config: Config,
  read: () => Promise<Config>,
): Promise<void> {
  const { environment, output, notes, signal } = shell
  // npm puts the program where npx finds it, but a terminal may not find it.
  const command = environment['npm_command'] === undefined ? 'goethe' : 'npx goethe'
  const logger = server.createLogger(config.log, output.stream)
  let running: Server
  try {
    running = await startServer(config, { logger }, environment)
  } catch (error) {
    if (isAboutBucket(error)) throw bucketFailure(error)
    throw isGoetheError(error, 'GOETHE_LOCKED') ? locked(error) : explained(server, error)
  }
  // On a terminal, SIGHUP means that the terminal was closed.
  const endReloads = output.isTerminal ? undefined : reloadOnHangUp(shell, running, read)
  try {
    // `npm start` is used by people, even if the output goes elsewhere. A service manager needs no
    // advice.
    const isForPeople = notes.isTerminal || environment['npm_lifecycle_event'] === 'start'
    if (isForPeople) await notes.lines(serveBanner(config, running.addresses, command))
    await Promise.race([fired(signal), running.stopped])
    if (signal.aborted) logger.info('Goethe stops; another signal ends it at once')
  } finally {
    await running.stop()
    endReloads?.()
  }
  const failure = await running.stopped
  if (failure !== undefined) throw bucketFailure(failure)
}

/** Reads the configuration again on each SIGHUP. If it is invalid, the server keeps the old one. */
function reloadOnHangUp(
  { onHangUp }: Shell,
  running: Server,
  read: () => Promise<Config>,
): () => void {
  const reload = async (): Promise<void> => {
    try {
      running.reload(await read())
    } catch (error) {
      const cause = error instanceof Failure ? error.cause : error
      const problems = (cause as { problems?: unknown }).problems ?? messageOf(cause)
      running.logger.error(
        { problems },
        'The new configuration is invalid; the server keeps the old one',
      )
    }
  }
  // One reload at a time, so that the last one uses the newest state of the file.
  let reloading = Promise.resolve()
  return onHangUp(() => {
    reloading = reloading.then(reload)
  })
}

function explained({ ConfigError }: ServerPackage, error: unknown): unknown {
  if (error instanceof ConfigError) {
    const problems = error.problems.map((problem) => `\n  ${problem}`)
    return new Failure(`The server cannot start with this configuration:${problems.join('')}`, {
      advice: '`goethe serve --help` lists all settings; --print-config prints the ones in effect',
      exitCode: exitCode.wrongUsage,
      cause: error,
    })
  }
  if (isGoetheError(error) && error.details.service === 'postgres') {
    return new Failure(messageOf(error), {
      advice: 'The address of the database comes from --postgres, GOETHE_POSTGRES or postgres.url',
      cause: error,
    })
  }
  if (isGoetheError(error, 'GOETHE_UNAVAILABLE')) {
    return new Failure(messageOf(error), {
      advice:
        'If another process uses this port, stop it, or choose other ports with --grpc-port and --http-port',
      cause: error,
    })
  }
  return error
}

/** Adds advice. The message itself names the process that has the log open. */
function locked(cause: unknown): Failure {
  return new Failure(messageOf(cause), {
    advice:
      'If that process is a Goethe server, connect to it with --server; otherwise stop it first',
    cause,
  })
}
