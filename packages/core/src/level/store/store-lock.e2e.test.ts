import { type ChildProcess, spawn } from 'node:child_process'
import { once } from 'node:events'
import { readdir, rm, symlink } from 'node:fs/promises'
import { join, relative } from 'node:path'
import { type Interface, createInterface } from 'node:readline'
import { ClassicLevel } from 'classic-level'
import { afterAll, beforeAll, beforeEach, describe, expect, it } from 'vitest'
import { program } from '../../../tests-support/programs.js'
import { type TempFolder, tempFolder } from '../../../tests-support/temp-folder.js'
import { EventLog } from '../../index.js'

let owner: string
beforeAll(async () => {
  owner = await program('log-owner')
})
afterAll(() => rm(owner, { force: true }))

let folder: TempFolder
let directory: string
beforeEach(async () => {
  folder = await tempFolder()
  directory = join(folder.path, 'log')
  return () => folder[Symbol.asyncDispose]()
})

describe('a log that another process has open', () => {
  it('is refused, and names that process', async () => {
    await using process = await Owner.start(directory)
    await expect(EventLog.open(new ClassicLevel(directory))).rejects.toMatchObject({
      code: 'GOETHE_LOCKED',
      message: expect.stringContaining(`in another process (process ${process.pid}, `) as string,
    })
    await process.tell('append')
  })

  it('stays refused when that process tries to open it a second time', async () => {
    await using process = await Owner.start(directory)
    await symlink(directory, join(folder.path, 'link'))
    for (const name of [directory, relative('.', directory), join(folder.path, 'link')]) {
      expect(await process.tell(`open ${name}`)).toBe('GOETHE_LOCKED')
      await expectRefusal()
      await process.tell('append')
    }
    await process.end()
    expect(await countEvents(directory)).toBe(3)
  })

  it('stays refused when that process copies it, and the copy opens', async () => {
    await using process = await Owner.start(directory)
    await process.tell('append')
    const copy = join(folder.path, 'copy')
    await process.tell(`copy ${copy}`)
    expect(await readdir(copy)).toContain('goethe.lock')
    await expectRefusal()
    await process.tell('append')
    await process.end()
    expect(await countEvents(directory)).toBe(2)
    expect(await countEvents(copy)).toBe(1)
  })

  it('is free as soon as that process is killed, with all that was acknowledged', async () => {
    await using process = await Owner.start(directory)
    for (let count = 1; count <= 5; count++) expect(await process.tell('append')).toBe(`${count}`)
    await process.kill()
    expect(await countEvents(directory)).toBe(5)
  })
})

async function expectRefusal(): Promise<void> {
  const opening = EventLog.open(new ClassicLevel(directory))
  await expect(opening).rejects.toMatchObject({ code: 'GOETHE_LOCKED' })
}

async function countEvents(path: string): Promise<number> {
  const log = await EventLog.open(new ClassicLevel(path))
  const { length } = await log.read('orders').toArray()
  await log.close()
  return length
}

/** Runs `log-owner.ts`. */
class Owner implements AsyncDisposable {
  readonly #child: ChildProcess
  readonly #lines: Interface
  readonly #exit: Promise<unknown>

  private constructor(directory: string) {
    this.#child = spawn(process.execPath, [owner, directory], {
      stdio: ['pipe', 'pipe', 'inherit'],
    })
    this.#lines = createInterface({ input: this.#child.stdout! })
    this.#exit = once(this.#child, 'exit')
  }

  static async start(directory: string): Promise<Owner> {
    const started = new Owner(directory)
    expect(await started.#line()).toBe('open')
    return started
  }

  get pid(): number | undefined {
    return this.#child.pid
  }

  async tell(command: string): Promise<string> {
    const answer = this.#line()
    this.#child.stdin!.write(`${command}\n`)
    return answer
  }

  async end(): Promise<void> {
    this.#child.stdin!.end()
    await this.#exit
  }

  async kill(): Promise<void> {
    this.#child.kill('SIGKILL')
    await this.#exit
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.kill()
  }

  async #line(): Promise<string> {
    const [line] = (await once(this.#lines, 'line')) as [string]
    return line
  }
}
