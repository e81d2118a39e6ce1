import { spawn } from 'node:child_process'
import { Command, InvalidArgumentError } from 'commander'
import { fired } from '../serve/fired.js'
import { openLocalConsole } from '../opening/local-console.js'
import {
  type PlaceOptions,
  placeOf,
  postgresOptions,
  refuseDatabaseAddress,
} from '../opening/log-place.js'
import { exitCode } from '../output/exit-code.js'
import { Failure } from '../output/failure.js'
import { withManual } from '../output/manual.js'
import type { Shell } from '../shell.js'

interface Options extends PlaceOptions {
  port?: number
}

const defaultAddress = 'http://127.0.0.1:1338'

/** The server may be on another machine, but should answer soon. */
const answerMs = 10_000

export function openCommand(shell: Shell): Command {
  const command: Command = new Command('open')
    .description('Show the log of a server, a directory or a database in the browser.')
    .argument('[address]', 'HTTP address of the server', parseAddress, new URL(defaultAddress))
    .option('-d, --data <directory>', 'log directory, in place of a server')
  for (const option of postgresOptions()) command.addOption(option)
  command
    .option(
      '--port <number>',
      'with --data or --postgres: port on 127.0.0.1; default: a free one',
      parsePort,
    )
    .action((address: URL, options: Options) =>
      open(shell, address, command.args.length > 0, options),
    )
  return withManual(command, {
    details: [
      `The page shows topics, events, consumers and the cluster. It asks for an access token if the server
needs one. The variable BROWSER chooses another program than the usual browser.`,
      `With --data, --postgres or GOETHE_POSTGRES, the command serves the page on a port of 127.0.0.1 until
you press Ctrl-C. Keep the printed link secret: it allows everything. With a directory, the command
works beside programs that have opened it with { shared: true }.`,
    ],
    examples: [
      ['goethe open', 'show the log of the server on this machine'],
      ['goethe open https://log.example.com:1338', 'show that of another server'],
      ['goethe open --data my-log', 'show the log in a directory'],
      ['goethe open --postgres postgres://app@db/shop', 'show the log in a database'],
      ['goethe open --data my-log --port 8080', 'on a port that you forward with ssh'],
    ],
  })
}

async function open(
  shell: Shell,
  address: URL,
  isAddressTyped: boolean,
  options: Options,
): Promise<void> {
  // GOETHE_DATA does not count here, because it usually names the directory of the running server.
  const { GOETHE_POSTGRES, GOETHE_POSTGRES_SCHEMA } = shell.environment
  const variables = { GOETHE_POSTGRES: GOETHE_POSTGRES || undefined, GOETHE_POSTGRES_SCHEMA }
  const place = placeOf(options, isAddressTyped ? {} : variables)
  if (place.type === 'server') {
    if (options.port !== undefined) {
      throw new Failure('--port needs --data or --postgres', {
        advice: `Name the port of a server in its address, such as ${defaultAddress}`,
        exitCode: exitCode.wrongUsage,
      })
    }
    await checkConsole(address)
    return await show(shell, address)
  }
  if (isAddressTyped) {
    const option = place.type === 'directory' ? '--data' : '--postgres'
    throw new Failure(`${option} and the address of a server are both set`, {
      advice: 'Remove one of them',
      exitCode: exitCode.wrongUsage,
    })
  }
  const port = await openLocalConsole(place, options.port ?? 0)
  try {
    await show(shell, port.link, port.singleUseLink)
    await shell.notes.line('The page works until you press Ctrl-C')
    await fired(shell.signal)
  } finally {
    await port.close()
  }
}

async function show(shell: Shell, printed: URL, opened = printed): Promise<void> {
  await shell.output.line(printed.href)
  if (await openBrowser(opened, shell.environment['BROWSER'])) return
  await shell.notes.line('No browser could be started here: open the address yourself')
}

function parsePort(text: string): number {
  if (/^\d{1,5}$/.test(text) && Number(text) <= 65_535) return Number(text)
  throw new InvalidArgumentError('It must be a number from 0 to 65535.')
}

function parseAddress(text: string): URL {
  refuseDatabaseAddress('The argument', text)
  const address = URL.canParse(text) ? new URL(text) : undefined
  if (address === undefined || !['http:', 'https:'].includes(address.protocol)) {
    throw new InvalidArgumentError(`It must be an address such as ${defaultAddress}.`)
  }
  return address
}

async function checkConsole(address: URL): Promise<void> {
  const answer = await fetch(address, { signal: AbortSignal.timeout(answerMs) }).catch(
    (cause: unknown) => {
      throw new Failure(`No server answers at ${address.href}`, {
        advice: 'Start one with goethe serve, or name the address of its HTTP port',
        cause,
      })
    },
  )
  if (answer.headers.get('content-type')?.startsWith('text/html') === true && answer.ok) return
  throw new Failure(`The server at ${address.href} has no console`, {
    advice: 'Its setting http.console may be off, or another program uses this port',
  })
}

/** Resolves with whether a program was started. */
function openBrowser({ href }: URL, chosen: string | undefined): Promise<boolean> {
  const [program, ...parameters] = browserCommand(process.platform, chosen)
  return new Promise((resolve) => {
    const child = spawn(program, [...parameters, href], { detached: true, stdio: 'ignore' })
    child.once('error', () => {
      resolve(false)
    })
    child.once('spawn', () => {
      child.unref()
      resolve(true)
    })
  })
}

function browserCommand(platform: string, chosen: string | undefined): [string, ...string[]] {
  if (chosen !== undefined && chosen !== '') return [chosen]
  if (platform === 'darwin') return ['open']
  return platform === 'win32' ? ['rundll32', 'url.dll,FileProtocolHandler'] : ['xdg-open']
}
