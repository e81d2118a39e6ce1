import { randomBytes } from 'node:crypto'
import fs from 'node:fs'
import { dirname, join } from 'node:path'
import { beforeEach, expect, it } from 'vitest'
import { tempFolder } from '../../../core/tests-support/temp-folder.js'
import { filesWith } from '../../tests-support/files-with.js'
import { filesIn } from '../../tests-support/repair-sample.js'
import { openLog } from '../index.js'

let data: string
let snapshot: string

beforeEach(async () => {
  const folder = await tempFolder()
  ;[data, snapshot] = [join(folder.path, 'log'), join(folder.path, 'snapshot')]
  return () => folder[Symbol.asyncDispose]()
})

/** Does what `cp -al` does. */
function linkAll(from: string, to: string): void {
  for (const name of filesIn(from)) {
    fs.mkdirSync(dirname(join(to, name)), { recursive: true })
    fs.linkSync(join(from, name), join(to, name))
  }
}

/** The note about the holder of the lock is no part of the log. */
function bytesIn(directory: string): Record<string, string> {
  const names = filesIn(directory).filter((name) => name !== 'goethe.pid')
  return Object.fromEntries(
    names.map((name) => [name, fs.readFileSync(join(directory, name), 'base64')]),
  )
}

async function append(directory: string, text: string): Promise<void> {
  await using log = await openLog(directory)
  await log.append('orders', text)
}

async function textsIn(directory: string): Promise<string[]> {
  await using log = await openLog(directory, { create: false })
  return (await log.read('orders').toArray()).map((event) => event.text())
}

it('two copies with hard links go on independently', async () => {
  await append(data, 'Faust')
  linkAll(data, snapshot)
  const before = bytesIn(snapshot)
  await append(data, 'Egmont')
  expect(bytesIn(snapshot)).toEqual(before)
  await append(snapshot, 'Stella')
  expect(await textsIn(data)).toEqual(['Faust', 'Egmont'])
  expect(await textsIn(snapshot)).toEqual(['Faust', 'Stella'])
})

it.runIf(process.platform !== 'win32')(
  'the recovery after a crash changes no linked file',
  async () => {
    const crashed = `${data}-crashed`
    await using log = await openLog(data)
    await log.append('orders', 'Faust')
    fs.cpSync(data, crashed, { recursive: true })
    linkAll(crashed, snapshot)
    const before = bytesIn(snapshot)
    await append(crashed, 'Egmont')
    expect(bytesIn(snapshot)).toEqual(before)
    expect(await textsIn(snapshot)).toEqual(['Faust'])
  },
)

it('an erasure in an older segment leaves the other copy whole', async () => {
  const [secret, kept] = [randomBytes(2000).toString('hex'), randomBytes(200_000).toString('hex')]
  {
    await using log = await openLog(data)
    await log.append('people', secret)
    await log.append('orders', kept)
    // An erasure ends the current segment.
    await log.append('drafts', randomBytes(2000))
    await log.deleteTopic('drafts')
    await log.waitForErasure()
  }
  linkAll(data, snapshot)
  const before = bytesIn(snapshot)
  {
    await using log = await openLog(data)
    await log.deleteTopic('people')
    await log.waitForErasure()
    expect((await log.read('orders').toArray()).map((event) => event.text())).toEqual([kept])
  }
  expect(filesWith(data, secret.slice(0, 40))).toEqual([])
  expect(filesWith(snapshot, secret.slice(0, 40))).not.toEqual([])
  expect(bytesIn(snapshot)).toEqual(before)
})

it('an opening removes a copy that a crash has interrupted', async () => {
  await append(data, 'Faust')
  fs.writeFileSync(join(data, 'segments', '.0000000001.segment.goethe-copy'), 'Werther')
  expect(await textsIn(data)).toEqual(['Faust'])
  expect(filesWith(data, 'Werther')).toEqual([])
})
