import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { existsSync } from 'node:fs'
import { readFile, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { createInterface } from 'node:readline'
import { freePort } from '../../packages/core/tests-support/free-ports'

const program = '/usr/sbin/nginx'

/** False if Debian's package nginx is not installed. */
export const hasNginx = existsSync(program)

/** Returns the configuration that a page of the manual shows, for the server at this URL. */
export async function siteOf(page: string, serverUrl: string): Promise<string> {
  const text = await readFile(new URL(`../../docs/${page}`, import.meta.url), 'utf8')
  const [, site] = /```nginx\n(.*?)```/s.exec(text)!
  return site!.replace(/(?<=_pass \w+:\/\/)[\d.:]+/, new URL(serverUrl).host)
}

/** Runs nginx with this configuration on a free port, and with its files in `folder`. */
export async function startNginx(
  folder: string,
  configuration: string,
): Promise<{ address: string } & AsyncDisposable> {
  const address = `127.0.0.1:${await freePort()}`
  const site = configuration.replace(/(?<=listen )[\d.:]+/, address)
  const paths = ['client_body', 'proxy', 'fastcgi', 'uwsgi', 'scgi'].map(
    (kind) => `${kind}_temp_path ${kind};`,
  )
  const file = join(folder, 'nginx.conf')
  await writeFile(
    file,
    `daemon off; pid nginx.pid; error_log stderr notice; events {}
    http { access_log off; ${paths.join(' ')} ${site} }`,
  )
  const child = spawn(program, ['-p', folder, '-c', file, '-e', 'stderr'])
  const exited = once(child, 'exit')
  const stop = async (): Promise<void> => {
    child.kill()
    await exited
  }
  const said: string[] = []
  for await (const line of createInterface(child.stderr)) {
    said.push(line)
    if (!line.includes('start worker process')) continue
    return { address, [Symbol.asyncDispose]: stop }
  }
  throw new Error(`nginx did not start:\n${said.join('\n')}`)
}
