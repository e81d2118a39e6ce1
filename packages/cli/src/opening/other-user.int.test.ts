import { chownSync, mkdirSync, readdirSync, statSync } from 'node:fs'
import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { openBucketLog } from '@goethe/bucket'
// The owner would load this within the deadline of a call, which takes long from the sources.
import '@goethe/server'
import { openSharedLog } from '@goethe/shared'
import { otherUserError } from '@goethe/store'
import { beforeEach, describe, expect, it } from 'vitest'
import { runGoethe } from '../../tests-support/run-goethe.js'
import { temporaryFolder } from '../../tests-support/temporary-folder.js'

const service = 65534
const ports = ['--grpc-port', '0', '--http-port', '0']

describe.runIf(process.geteuid?.() === 0)('a command of root', () => {
  let folder: string
  let data: string

  beforeEach(async () => {
    const temporary = await temporaryFolder()
    folder = temporary.folder
    data = join(folder, 'log')
    mkdirSync(data)
    return () => temporary.remove()
  })

  const paths = (): string[] =>
    ['.', ...readdirSync(data, { recursive: true, encoding: 'utf8' })].map((one) => join(data, one))

  function giveToService(): void {
    for (const path of paths()) chownSync(path, service, service)
  }

  async function expectRefusal(args: string[], environment = {}): Promise<void> {
    const before = paths()
    const { code, stdout, stderr } = await runGoethe([...args, '--data', data], { environment })
    expect(stdout + stderr).toContain(`sudo -u '#${service}'`)
    expect(code).toBe(1)
    expect(paths()).toEqual(before)
    expect(paths().filter((path) => statSync(path).uid !== service)).toEqual([])
  }

  it('refuses the log of another user, also if it only reads', async () => {
    await runGoethe(['append', 'orders', 'Faust', '--data', data])
    giveToService()
    for (const args of [
      ['read', 'orders'],
      ['append', 'orders', 'Egmont'],
      ['redact', 'orders', '--tag', 'user:1', '--reason', 'asked', '--yes'],
      ['backup', join(folder, 'backup')],
      ['verify'],
      ['doctor'],
      ['upgrade'],
      ['repair', '--to', join(folder, 'repaired')],
      ['serve', ...ports],
    ])
      await expectRefusal(args)
    expect(readdirSync(folder)).toEqual(['log'])
  })

  it('does not write to the bucket of another user', async () => {
    const bucket = `file://${join(folder, 'bucket')}`
    const serve = ['serve', '--bucket', bucket, ...ports, '--data', data]
    expect(await runGoethe(serve, { interruptAt: 'is ready' })).toMatchObject({ code: 0 })
    chownSync(join(folder, 'bucket', 'chain'), service, service)
    for (const args of [serve, ['bucket', 'purge', bucket, '--yes', '--data', data]])
      expect((await runGoethe(args)).stderr).toContain(`sudo -u '#${service}'`)
  })

  it("refuses the directory of another user's cluster member", async () => {
    await runGoethe(['append', 'orders', 'Faust', '--data', join(data, 'store')])
    giveToService()
    expect(otherUserError(data, { evenIfEmpty: false })).toMatchObject({ code: 'GOETHE_FORBIDDEN' })
  })

  it('does not purge the bucket of another user', async () => {
    const bucket = pathToFileURL(join(folder, 'bucket')).href
    await (await openBucketLog(data, { bucket })).close()
    giveToService()
    await expectRefusal(['bucket', 'purge', bucket, '--yes'])
    expect(readdirSync(folder).sort()).toEqual(['bucket', 'log'])
  })

  it('begins no log in the empty directory of another user', async () => {
    const [own, backup] = [join(folder, 'own'), join(folder, 'backup')]
    await runGoethe(['append', 'orders', 'Faust', '--data', own])
    await runGoethe(['backup', backup, '--data', own])
    giveToService()
    await expectRefusal(['append', 'orders', 'Faust'])
    await expectRefusal(['restore', backup])
    await expectRefusal(['restore', pathToFileURL(join(folder, 'bucket')).href])
    await expectRefusal(['serve', ...ports], { SUDO_UID: '1000' })
    expect(await runGoethe(['repair', '--data', own, '--to', data])).toMatchObject({ code: 1 })
    expect(readdirSync(data)).toEqual([])
  })

  it('serves an empty volume of another user without sudo, and works with that log', async () => {
    giveToService()
    const served = await runGoethe(['serve', '--data', data, ...ports], { interruptAt: 'is ready' })
    expect(served).toMatchObject({ code: 0 })
    expect(await runGoethe(['append', 'orders', 'Faust', '--data', data])).toMatchObject({
      code: 0,
    })
  })

  it('works through the owner of a shared log, and refuses when there is none', async () => {
    const application = await openSharedLog(data)
    await application.append('orders', 'Faust')
    giveToService()
    expect(await runGoethe(['append', 'orders', 'Egmont', '--data', data])).toMatchObject({
      code: 0,
    })
    await application.close()
    giveToService()
    await expectRefusal(['read', 'orders'])
  })
})
