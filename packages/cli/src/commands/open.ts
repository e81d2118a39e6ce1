import { spawn } from 'node:child_process'
import { Command, InvalidArgumentError } from 'commander'
import { fired } from '../fired.js'
import { explainOpening, sharedOptions } from '../open-log.js'
import { exitCode } from '../output/exit-code.js'
import { Failure } from '../output/failure.js'
import { withManual } from '../output/manual.js'
import type { Shell } from '../shell.js'

const defaultAddress = 'http://127.0.0.1:1338'

/** The server may be on another machine, but should answer soon. */
const answerMs = 10_000

export function openCommand(shell: Shell): Command {
  const command: Command = new Command('open')
    .description('Show the log of a server or a directory in the browser.')
    .argument('[address]', 'HTTP address of the server', parseAddress, new URL(defaultAddress))
    .option('-d, --data <directory>', 'log directory, in place of a server')
    .option('--port <number>', 'with --data: port on 127.0.0.1; default: a free one', parsePort)
    .action(async (address: URL, { data, port }: { data?: string; port?: number }) => {
      if (data === undefined && port !== undefined) {
        throw new Failure('--port needs --data', {
          advice: `Name the port of a server in its address, such as ${defaultAddress}`,
          exitCode: exitCode.wrongUsage,
        })
      } else if (data === undefined) {
        await checkConsole(address)
        await show(shell, address)
      } else if (command.args.length === 0) await showDirectory(shell, data, port)
      else {
        throw new Failure(
          'Use either a directory or a server: --data and an address are both set',
          {
            advice: 'Remove one of them',
            exitCode: exitCode.wrongUsage,
          },
        )
      }
    })
  return withManual(command, {
    details: [
      `The page shows topics, events, consumers and the cluster. It asks for an access token if the server
needs one. The variable BROWSER chooses another program than the usual browser.`,
      `With --data, the command serves the page on a port of 127.0.0.1 until you press Ctrl-C. It works
beside programs that have opened the directory with { shared: true }. Keep the printed link secret: it
allows everything.`,
    ],
    examples: [
      ['goethe open', 'show the log of the server on this machine'],
      ['goethe open https://log.example.com:1338', 'show that of another server'],
      ['goethe open --data my-log', 'show the log in a directory'],
      ['goethe open --data my-log --port 8080', 'on a port that you forward with ssh'],
    ],
  })
}

async function showDirectory(
  shell: Shell,
  directory: string,
  number: number | undefined,
): Promise<void> {
  const { openConsolePort } = await import('@goethe/shared')
  const options = { create: false }
  const shared = await sharedOptions(directory, options)
  const port = await openConsolePort(directory, { ...shared, port: number }).catch(
    (cause: unknown) => {
      const { syscall, code } = cause as NodeJS.ErrnoException
      if (syscall !== 'listen') return explainOpening(directory, options, cause)
      const reason = code === 'EADDRINUSE' ? 'another program uses it' : `the system says ${code}`
      throw new Failure(`The page cannot use port ${number ?? 0}: ${reason}`, {
        advice: 'Name another port, or leave out --port to get a free one',
        cause,
      })
    },
  )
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
