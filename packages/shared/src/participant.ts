/**
 * One process's role in a shared directory. It either owns the directory or watches the owner, through a connection to
 * the owner's socket. When the owner goes, all others try to take its lock, and those that fail watch the winner.
 *
 * A process *verifies* each owner before it sends calls there. It writes a proof file, which shows the owner that this
 * process may write the directory. And it checks that the owner has the same log, with all the history that this
 * process has seen.
 */
import { EventEmitter, once } from 'node:events'
import { accessSync, constants } from 'node:fs'
import { type Socket, connect } from 'node:net'
import { setTimeout as sleep } from 'node:timers/promises'
import { type EventLog, GoetheError, isGoetheError } from '@goethe/core'
import { RunningHandlers, shareHandlers } from '@goethe/core/internal/consumer'
import {
  LostFiles,
  type PinnedDirectory,
  isShared,
  otherUserError,
  pinForSharing,
} from '@goethe/store'
import { type SharedLogOptions, checkSharedOptions } from './options.js'
import { Owner } from './owner.js'
import { askOwner } from './ask-owner.js'
import { listenForPoints } from './point-reports.js'
import { SeenHistory } from './seen-history.js'
import { SocketPaths, socketNames } from './socket-files.js'
import { warn } from './warn.js'
import { newToken, writeProof } from './write-proofs.js'

/** The time between two attempts while another process opens or closes the log. */
const attemptMs = 20

/** The time before the next attempt after the log could not be opened or written. */
const troubleMs = 1000

/** How long `locate` waits for an owner. */
const locateMs = 1000

/** The codes with which the readers of a log end when it loses its directory. */
const lostLogCodes: ReadonlySet<string> = new Set([
  'GOETHE_CLOSED',
  'GOETHE_READ_FAILED',
  'GOETHE_UNAVAILABLE',
  'GOETHE_WRITE_FAILED',
])

/** How long `join` waits. */
export interface JoinTimeouts {
  /**
   * For a process that has the log open without sharing it. It may be a short command, or an owner that is just dying.
   */
  readonly lockedMs: number
  /** For an owner that does not listen. It may be recovering from a crash, or rebuilding its index. */
  readonly silentMs: number
}

const defaultTimeouts: JoinTimeouts = { lockedMs: 2000, silentMs: 60_000 }

/** What tells the log of an owner from another one. */
interface LogIdentity {
  readonly logId: string
  /** True if the log lacks something that this process has seen. */
  readonly isBehind?: boolean
}

export class Participant {
  /** Absolute, and without links. */
  readonly directory: string
  /** The bearer token that the owner accepts after `locate`. */
  readonly token = newToken()
  /** The options for the next time that this process takes over. */
  options: SharedLogOptions
  /** Runs before this process gives up a log that has failed. */
  beforeStepDown: (() => Promise<unknown>) | undefined
  readonly seen = new SeenHistory()
  readonly handlers = new RunningHandlers()
  /** Notices if the path leads to another directory than at the start. */
  readonly #pinned: PinnedDirectory
  /** Notices if the log's files are removed or replaced while this process has them open. */
  readonly #lost: LostFiles
  /** True if the last owner has lost its files. Only that process can tell when they are back. */
  #hasOwnerLost = false
  readonly #paths: SocketPaths
  readonly #changes = new EventEmitter().setMaxListeners(0)
  #owner: Owner | undefined
  #watch: Socket | undefined
  /** The socket of the present owner, if there is one. */
  #socketName: string | undefined
  /** The socket of the last owner that this process has verified. */
  #verifiedSocket: string | undefined
  /** The verification that is in flight. */
  #verification: { socketName: string; done: Promise<void> } | undefined
  /** The last point that an owner has reported. It counts once that owner is verified. */
  #reported: { socketName: string; point: string } | undefined
  /** The log that this process has joined. */
  #identity: LogIdentity | undefined
  /** Why this process does not go on with the log that it has found last. */
  #refusal: GoetheError | undefined
  /** Why there is no owner, for error messages. */
  #trouble = 'no process has taken it over yet'
  /** The latest attempt to take over or to step down. `close` waits for it. */
  #ownerChange: Promise<unknown> | undefined
  #isClosed = false

  private constructor(pinned: PinnedDirectory, options: SharedLogOptions) {
    this.#pinned = pinned
    this.directory = pinned.path
    this.#lost = new LostFiles(pinned.path)
    this.options = options
    this.#paths = new SocketPaths(pinned.pathOf())
  }

  /** Resolves once the directory has an owner. Rejects as `openLog` does. */
  static async join(
    directory: string,
    options: SharedLogOptions,
    timeouts = defaultTimeouts,
  ): Promise<Participant> {
    checkSharedOptions(options)
    checkWritable(directory)
    const pinned = await pinForSharing(directory, { create: options.create ?? true })
    const participant = new Participant(pinned, options)
    try {
      await participant.#join(timeouts)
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

  /**
   * Notes the log of the first owner. Throws GOETHE_INVALID_STORE if a later one has another log or history. No call of
   * this process reaches an owner that has not passed this check.
   */
  accept(found: LogIdentity): void {
    const { logId } = (this.#identity ??= found)
    this.#refusal = undefined
    if (found.logId === logId && !found.isBehind) return
    if (found.logId === logId) {
      throw (this.#refusal = new GoetheError(
        'GOETHE_INVALID_STORE',
        `The log in ${this.directory} lacks changes that this process has seen: an older copy has replaced ` +
          'its files. Open the directory again to use that copy',
      ))
    }
    throw (this.#refusal = new GoetheError(
      'GOETHE_INVALID_STORE',
      `The directory ${this.directory} now has the log ${found.logId}, but this process has opened the ` +
        `log ${logId} there. Open the directory again to use the other log`,
    ))
  }

  /**
   * Resolves with the path of the owner's socket. Rejects with the reason if there is no owner soon, and with
   * GOETHE_INVALID_STORE if the directory or its log is another one.
   */
  async locate(): Promise<string> {
    this.#checkDirectory()
    if (this.#socketName === undefined) await this.#nextOwner()
    const name = this.#socketName
    if (name === undefined && this.#waitsForFiles) throw otherFiles(this.directory)
    if (name === undefined) throw this.#refusal ?? new Error(this.#trouble)
    await this.#verify(name)
    return this.#paths.pathOf(name)
  }

  /** If this process owns the directory, its log closes at once. */
  async close(): Promise<void> {
    this.#isClosed = true
    this.#socketName = undefined
    this.#changes.emit('owner')
    try {
      if (this.#owner === undefined) await this.#ownerChange?.catch(() => undefined)
      this.#watch?.destroy()
      // This makes the store check its files at once, so that `#lost` knows whether they are still there.
      this.#owner?.log.confirm().catch(() => undefined)
      if (this.#owner !== undefined) this.#reportLoss(this.#owner)
      await this.#owner?.close()
    } finally {
      this.#paths.close()
      this.#pinned.close()
      this.#lost.close()
    }
  }

  /** Gives a failure of this process's own log the code that the other processes get for a replaced directory. */
  explain(error: unknown): unknown {
    if (this.#isClosed || !isGoetheError(error) || !lostLogCodes.has(error.code)) return error
    try {
      this.#checkDirectory()
      return error
    } catch (replaced) {
      return replaced
    }
  }

  /**
   * True while the log's files are missing or replaced. Opening the log would change the files that it finds, so this
   * process does not take over.
   */
  get #waitsForFiles(): boolean {
    return this.#hasOwnerLost || this.#lost.areAway
  }

  #checkDirectory(): void {
    try {
      this.#pinned.check()
    } catch (cause) {
      throw new GoetheError('GOETHE_INVALID_STORE', (cause as Error).message, { cause })
    }
  }

  /** Verifies an owner once, however many callers wait for it. */
  async #verify(socketName: string): Promise<void> {
    if (this.#verifiedSocket === socketName) return
    if (this.#verification?.socketName !== socketName)
      this.#verification = { socketName, done: this.#checkOwner(socketName) }
    const verification = this.#verification
    try {
      await verification.done
      // The late answer of a former owner must not displace the present one.
      if (this.#verification !== verification) return
      this.#verifiedSocket = socketName
      this.#acceptReportedPoint()
    } finally {
      if (this.#verification === verification) this.#verification = undefined
    }
  }

  /** The points of an owner count only once it is verified, and an idle process makes no call that would verify it. */
  async #verifyInBackground(socketName: string): Promise<void> {
    while (this.#socketName === socketName) {
      try {
        return await this.#verify(socketName)
      } catch (error) {
        // The next call reports the reason.
        if (error === this.#refusal) return
        await sleep(troubleMs, undefined, { ref: false })
      }
    }
  }

  async #checkOwner(socketName: string): Promise<void> {
    try {
      writeProof(this.#pinned.pathOf(), this.token)
    } catch (cause) {
      await sleep(locateMs)
      throw new Error(this.#pinned.explain(cause as Error).message, { cause })
    }
    if (this.#identity === undefined || socketName === this.#owner?.socketName) return
    const identity = await askOwner(this.#paths.pathOf(socketName), this.token, async (client) => {
      return { logId: (await client.status()).logId, isBehind: await this.seen.isLackedBy(client) }
    })
    this.accept(identity)
  }

  #acceptReportedPoint(): void {
    if (this.#reported?.socketName === this.#verifiedSocket) this.seen.point = this.#reported?.point
  }

  async #join({ lockedMs, silentMs }: JoinTimeouts): Promise<void> {
    const beganMs = performance.now()
    let lockedSinceMs: number | undefined
    for (; ; await sleep(attemptMs)) {
      try {
        // A process of root would create files that the directory's user cannot open. So it first waits for a process
        // of that user, which may be taking over just now.
        // A tool, which runs beside an application, never becomes the owner in that case.
        const { isTool = false } = this.options
        const refusal = otherUserError(this.directory, { evenIfEmpty: isTool })
        const waits = isShared(this.directory) && performance.now() - beganMs < lockedMs
        if (await this.#attempt(refusal === undefined || !(waits || isTool))) return
        if (refusal !== undefined && isTool && !waits) throw refusal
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
        const refusal = otherUserError(this.directory, { evenIfEmpty: false })
        const mayOwn = refusal === undefined && !this.#waitsForFiles
        if (mayOwn) this.#lost.forget()
        if (await (this.#ownerChange = this.#attempt(mayOwn))) return
        if (refusal !== undefined) this.#trouble = refusal.message
        delayMs = mayOwn ? attemptMs : 5 * attemptMs
      } catch (error) {
        const isLocked = isGoetheError(error, 'GOETHE_LOCKED')
        this.#trouble = (error as Error).message
        // A reader that follows waits without a deadline, so no error would tell the reason.
        if (!isLocked && !hasWarned) warn(`This process cannot take over: ${this.#trouble}`)
        hasWarned ||= !isLocked
        delayMs = isLocked ? 5 * attemptMs : troubleMs
        // Each further attempt would open the other log, and keep its own processes waiting.
        if (error === this.#refusal) return void this.#changes.emit('owner')
      }
    }
  }

  /** Resolves with whether this process now owns the directory or watches its owner. */
  async #attempt(mayOwn: boolean): Promise<boolean> {
    this.#checkDirectory()
    let owner: Owner | undefined
    try {
      const accept = async (log: EventLog): Promise<void> =>
        this.accept({ logId: log.id, isBehind: await this.seen.isLackedBy(log) })
      if (mayOwn) owner = await Owner.open(this.#pinned, this.#paths, this.options, accept)
    } catch (error) {
      if (error === this.#refusal) throw error
      // This user may be unable to open the lock file, or the system may have no such lock.
      if (await this.#watchOwner().catch(() => false)) return true
      throw error
    }
    if (owner === undefined) return this.#watchOwner()
    this.#becomeOwner(owner)
    return true
  }

  #becomeOwner(owner: Owner): void {
    this.#owner = owner
    shareHandlers(owner.log, this.handlers)
    let hasFailed = false
    owner.log.on('error', (error) => {
      if (hasFailed || this.#isClosed) return
      warn(`The log in ${this.directory} reports: ${error.message}`)
      hasFailed = error.code === 'GOETHE_WRITE_FAILED'
      if (hasFailed) this.#ownerChange = this.#stepDown(owner, error)
    })
    this.#setOwnerSocket(owner.socketName)
  }

  /** After a failed write, a log takes no other until it is opened again. */
  async #stepDown(owner: Owner, failure: Error): Promise<void> {
    this.#reportLoss(owner)
    this.seen.point = (await owner.log.history().catch(() => this.seen)).point
    await this.beforeStepDown?.().catch(() => undefined)
    if (this.#isClosed) return
    this.#trouble = failure.message
    this.#owner = undefined
    this.#socketName = undefined
    await owner.close(this.handlers).catch(() => undefined)
    void this.#replaceOwner(troubleMs)
  }

  /** The others notice by themselves if the whole directory is away. */
  #reportLoss(owner: Owner): void {
    if (this.#lost.areAway && this.#pinned.look()) owner.reportLoss()
  }

  async #watchOwner(): Promise<boolean> {
    for (const name of socketNames(this.#pinned.pathOf())) {
      const socket = connect(this.#paths.pathOf(name))
      try {
        await once(socket, 'connect')
      } catch (error) {
        this.#trouble = this.#pinned.explain(error as Error).message
        continue
      }
      this.#watch = socket.unref().resume()
      socket.on('error', () => undefined)
      listenForPoints(socket, {
        onPoint: (point) => {
          this.#reported = { socketName: name, point }
          this.#acceptReportedPoint()
        },
        onLoss: () => (this.#hasOwnerLost = true),
      })
      socket.once('close', () => void this.#replaceOwner(0))
      this.#setOwnerSocket(name)
      // The first owner is verified while the shared log opens.
      if (this.#identity !== undefined) void this.#verifyInBackground(name)
      return true
    }
    return false
  }

  #setOwnerSocket(socketName: string): void {
    if (this.#isClosed) return
    this.#socketName = socketName
    this.#hasOwnerLost = false
    this.#lost.forget()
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

function otherFiles(directory: string): GoetheError {
  return new GoetheError(
    'GOETHE_INVALID_STORE',
    `The files of the log in ${directory} were removed or replaced while it was open. Open the directory ` +
      'again to use the files that it has now',
  )
}

function notShared(cause: GoetheError): GoetheError {
  const message = `${cause.message}. The process that has the log open does not share it`
  return new GoetheError('GOETHE_LOCKED', message, { cause })
}
