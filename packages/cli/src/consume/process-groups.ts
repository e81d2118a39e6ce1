import { type ChildProcess, spawn } from 'node:child_process'

/** Reads lists of process groups. When its input ends, it ends those of the last list. */
const watchdog = 'groups=; while read -r line; do groups=$line; done; kill -s TERM -- $groups'

/**
 * Ends the process groups of running children when this process ends, even by SIGKILL. Otherwise a command
 * would continue while another worker gets its event.
 */
export class ProcessGroups {
  readonly #groups = new Set<number>()
  readonly #input = spawn('/bin/sh', ['-c', watchdog], {
    detached: true,
    stdio: ['pipe', 'ignore', 'ignore'],
  })
    // Without a shell, the first command reports the same error.
    .on('error', () => undefined)
    // A service manager may end all processes at once.
    .stdin.on('error', () => undefined)

  /** The child must have been spawned with `detached`. */
  add(child: ChildProcess): void {
    if (child.pid === undefined) return
    const group = -child.pid
    this.#groups.add(group)
    this.#tell()
    child.once('exit', () => {
      this.#groups.delete(group)
      this.#tell()
    })
  }

  close(): void {
    this.#input.end()
  }

  #tell(): void {
    this.#input.write(`${[...this.#groups].join(' ')}\n`)
  }
}
