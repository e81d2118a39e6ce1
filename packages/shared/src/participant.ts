/**
 * The part of one process in a shared directory. It either owns the directory or watches the owner. When
 * the owner goes, all others try to take its lock, and those that fail watch the winner.
 */
import { EventEmitter, once } from 'node:events'
import { accessSync, constants, statSync } from 'node:fs'
import { type Socket, connect } from 'node:net'
import { resolve } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { GoetheError, isGoetheError } from '@goethe/core'
import { isShared } from '@goethe/store'
import { type SharedLogOptions, checkSharedOptions } from './options.js'
import { Owner } from './owner.js'
import { SocketPaths, socketNames } from './socket-files.js'
import { warn } from './warn.js'
import { newToken, writeProof } from './write-proofs.js'

/** The time between two attempts while another process opens or closes the log. */
const attemptMs = 20

/** The time before the next attempt after the log could not be opened or written. */
const troubleMs = 1000

/** How long `locate` waits for an owner. */
const locateMs = 1000

/** How long `join` waits. */
export interface Patience {
  /** For a holder that does not share. It may be a short command, or an owner that is just dying. */
  readonly lockedMs: number
  /** For an owner that does not listen. It may be recovering from a crash, or rebuilding its index. */
  readonly silentMs: number
}

const usualPatience: Patience = { lockedMs: 2000, silentMs: 60_000 }

export class Participant {
  readonly directory: string
  /** The bearer token that the owner accepts after `locate`. */
  readonly token = newToken()
  /** The options for the next time that this process takes over. */
  options: SharedLogOptions
  /** Runs before this process gives up a log that has failed. */
  beforeStepDown: (() => Promise<unknown>) | undefined
  readonly #paths: SocketPaths
  readonly #changes = new EventEmitter().setMaxListeners(0)
  #owner: Owner | undefined
  #watch: Socket | undefined
  /** The socket of the present owner, if there is one. */
  #socketName: string | undefined
  #provenTo: string | undefined
  #trouble = 'no process has taken it over yet'
  /** The latest step of a change of the owner. */
  #step: Promise<unknown> | undefined
  #isClosed = false

  private constructor(directory: string, options: SharedLogOptions) {
    this.directory = resolve(directory)
    this.options = options
    this.#paths = new SocketPaths(this.directory)
  }

  /** Resolves once the directory has an owner. Rejects as `openLog` does. */
  static async join(
    directory: string,
    options: SharedLogOptions,
    patience = usualPatience,
  ): Promise<Participant> {
    checkSharedOptions(options)
    const participant = new Participant(directory, options)
    try {
      await participant.#join(patience)
    } catch (error) {
      await participant.close()
      throw error
    }
    // A directory that has gone must not come back as an empty log.
    participant.options = { ...options, create: false }
    return participant
  }

  /** Undefined unless this process owns the directory. */
  get owner(): Owner | undefined {
    return this.#owner
  }

  /** Resolves with the path of the owner's socket. Rejects with the reason if there is no owner soon. */
  async locate(): Promise<string> {
    if (this.#socketName === undefined) await this.#nextOwner()
    const name = this.#socketName
    if (name === undefined) throw new Error(this.#trouble)
    try {
      if (this.#provenTo !== name) writeProof(this.directory, this.token)
    } catch (error) {
      await sleep(locateMs)
      throw error
    }
    this.#provenTo = name
    return this.#paths.pathOf(name)
  }

  /** If this process owns the directory, its log closes at once. */
  async close(): Promise<void> {
    this.#isClosed = true
    this.#socketName = undefined
    this.#changes.emit('owner')
    try {
      if (this.#owner === undefined) await this.#step?.catch(() => undefined)
      this.#watch?.destroy()
      await this.#owner?.close()
    } finally {
      this.#paths.close()
    }
  }

  async #join({ lockedMs, silentMs }: Patience): Promise<void> {
    checkWritable(this.directory)
    const beganMs = performance.now()
    let lockedSinceMs: number | undefined
    for (; ; await sleep(attemptMs)) {
      try {
        // Root first waits for the service, which may be changing its owner just now.
        const yields = isShared(this.directory) && !mayTakeOver(this.directory)
        if (await this.#attempt(!yields || performance.now() - beganMs >= lockedMs)) return
      } catch (error) {
        if (!isGoetheError(error, 'GOETHE_LOCKED')) throw error
        lockedSinceMs ??= performance.now()
        if (performance.now() - lockedSinceMs >= lockedMs) throw notShared(error)
      }
      if (performance.now() - beganMs < silentMs) continue
      throw new GoetheError(
        'GOETHE_LOCKED',
        `Another process owns the log in ${this.directory}, but does not answer: ${this.#trouble}. ` +
          'All processes that share a log must run on one machine',
      )
    }
  }

  /** Goes on until the directory has an owner again. It does not keep the process alive. */
  async #replaceOwner(firstDelayMs: number): Promise<void> {
    this.#socketName = undefined
    let hasWarned = false
    for (let delayMs = firstDelayMs; ;) {
      if (delayMs > 0) await sleep(delayMs, undefined, { ref: false })
      if (this.#isClosed) return
      try {
        if (await (this.#step = this.#attempt(mayTakeOver(this.directory)))) return
        delayMs = attemptMs
      } catch (error) {
        const isLocked = isGoetheError(error, 'GOETHE_LOCKED')
        this.#trouble = (error as Error).message
        // A reader that follows waits without a deadline, so no error would tell the reason.
        if (!isLocked && !hasWarned) warn(`This process cannot take over: ${this.#trouble}`)
        hasWarned ||= !isLocked
        delayMs = isLocked ? 5 * attemptMs : troubleMs
      }
    }
  }

  /** Resolves with whether this process now owns the directory or watches its owner. */
  async #attempt(mayOwn: boolean): Promise<boolean> {
    let owner: Owner | undefined
    try {
      if (mayOwn) owner = await Owner.open(this.directory, this.#paths, this.options)
    } catch (error) {
      // This user may be unable to open the lock file, or the system may have no such lock.
      if (await this.#watchOwner().catch(() => false)) return true
      throw error
    }
    if (owner === undefined) return this.#watchOwner()
    this.#own(owner)
    return true
  }

  #own(owner: Owner): void {
    this.#owner = owner
    let hasFailed = false
    owner.log.on('error', (error) => {
      if (hasFailed || this.#isClosed) return
      warn(`The log in ${this.directory} reports: ${error.message}`)
      hasFailed = error.code === 'GOETHE_WRITE_FAILED'
      if (hasFailed) this.#step = this.#stepDown(owner, error)
    })
    this.#found(owner.socketName)
  }

  /** After a failed write, a log takes no other until it is opened again. */
  async #stepDown(owner: Owner, failure: Error): Promise<void> {
    await this.beforeStepDown?.().catch(() => undefined)
    if (this.#isClosed) return
    this.#trouble = failure.message
    this.#owner = undefined
    this.#socketName = undefined
    await owner.close().catch(() => undefined)
    void this.#replaceOwner(troubleMs)
  }

  async #watchOwner(): Promise<boolean> {
    for (const name of socketNames(this.directory)) {
      const socket = connect(this.#paths.pathOf(name))
      try {
        await once(socket, 'connect')
      } catch (error) {
        this.#trouble = (error as Error).message
        continue
      }
      this.#watch = socket.unref().resume()
      socket.on('error', () => undefined)
      socket.once('close', () => void this.#replaceOwner(0))
      this.#found(name)
      return true
    }
    return false
  }

  #found(socketName: string): void {
    if (this.#isClosed) return
    this.#socketName = socketName
    this.#changes.emit('owner')
  }

  /** The timer keeps the process alive, because a call waits. */
  #nextOwner(): Promise<void> {
    return new Promise((resolve) => {
      const end = (): void => {
        clearTimeout(timer)
        this.#changes.off('owner', end)
        resolve()
      }
      const timer = setTimeout(end, locateMs)
      this.#changes.on('owner', end)
    })
  }
}

function checkWritable(directory: string): void {
  try {
    accessSync(directory, constants.W_OK)
  } catch (cause) {
    const { code, message } = cause as NodeJS.ErrnoException
    if (code === 'ENOENT' || code === 'ENOTDIR') return
    throw new GoetheError(
      'GOETHE_INVALID_STORE',
      `Only users who may write ${directory} can share its log: ${message}`,
      { cause },
    )
  }
}

/** An administrator who looks at the log of a service must not leave files that the service cannot write. */
function mayTakeOver(directory: string): boolean {
  return process.geteuid?.() !== 0 || statSync(directory).uid === 0
}

function notShared(cause: GoetheError): GoetheError {
  const message = `${cause.message}. The process that has it open did not pass that option`
  return new GoetheError('GOETHE_LOCKED', message, { cause })
}
