/** Knows which changes of names in a folder no sync has made durable. A loss of power takes back the last of them. */
import fs from 'node:fs'
import { syncBuiltinESMExports } from 'node:module'
import { basename, dirname, join } from 'node:path'
import type { Random } from '../../../packages/core/tests-support/random.js'

const { open, rename, rm } = fs.promises

export class ForgetfulNames {
  /** Without power, no name changes and no sync succeeds. */
  hasPower = true
  readonly #folder: string
  #known: Set<string>
  /** For each change that is not durable, a function that takes it back. */
  #undos: (() => void)[] = []

  /** The names that the folder has now are durable. */
  constructor(folder: string) {
    this.#folder = folder
    this.#known = new Set(namesIn(folder))
    Object.assign(fs.promises, {
      rename: async (from: string, to: string) => {
        if (!this.#isFolder(dirname(to))) return rename(from, to)
        this.#change([from, to], () => fs.renameSync(from, to))
      },
      rm: async (path: string, options?: fs.RmOptions) => {
        if (!this.#isFolder(dirname(path))) return rm(path, options)
        this.#change([path], () => fs.rmSync(path, options))
      },
      open: async (path: string, flags?: string, mode?: number) => {
        if (!this.#isFolder(path)) return open(path, flags, mode)
        return { sync: () => this.#sync(path), close: () => Promise.resolve() }
      },
    })
    syncBuiltinESMExports()
  }

  /** The file system keeps the order of the changes, as one with a journal does. */
  losePower(random: Random): void {
    this.#noteNew(this.#folder)
    const kept = random.pick([0, random.int(0, this.#undos.length)])
    for (const undo of this.#undos.splice(0).slice(kept).reverse()) undo()
    this.#known = new Set(namesIn(this.#folder))
  }

  [Symbol.dispose](): void {
    Object.assign(fs.promises, { open, rename, rm })
    syncBuiltinESMExports()
  }

  /** The store reaches its folder through a descriptor. */
  #isFolder(address: string): boolean {
    const path = String(address).replace(/^\/proc\/self\/fd\/\d+/, (link) => fs.readlinkSync(link))
    return path === this.#folder
  }

  #change(addresses: readonly string[], change: () => void): void {
    this.#checkPower()
    this.#noteNew(dirname(addresses[0]!))
    const before = addresses.map((address) => {
      const name = basename(address)
      return { address, name, bytes: this.#known.has(name) ? fs.readFileSync(address) : undefined }
    })
    change()
    for (const { address, name } of before)
      this.#known[fs.existsSync(address) ? 'add' : 'delete'](name)
    this.#undos.push(() => {
      for (const { name, bytes } of before) {
        if (bytes === undefined) fs.rmSync(join(this.#folder, name), { force: true })
        else fs.writeFileSync(join(this.#folder, name), bytes)
      }
    })
  }

  async #sync(address: string): Promise<void> {
    this.#noteNew(address)
    const synced = new Set(this.#undos)
    // The power may fail while the disk works.
    await new Promise(setImmediate)
    this.#checkPower()
    this.#undos = this.#undos.filter((undo) => !synced.has(undo))
  }

  /** Also forgets the files that have gone past this class, as by damage. */
  #noteNew(address: string): void {
    const before = this.#known
    this.#known = new Set(namesIn(address))
    for (const name of this.#known) {
      if (before.has(name)) continue
      this.#undos.push(() => fs.rmSync(join(this.#folder, name), { force: true }))
    }
  }

  #checkPower(): void {
    if (!this.hasPower) throw Object.assign(new Error('EIO: the disk has failed'), { code: 'EIO' })
  }
}

function namesIn(folder: string): string[] {
  return fs.existsSync(folder) ? fs.readdirSync(folder).sort() : []
}
