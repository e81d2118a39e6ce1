import { once } from 'node:events'
import { type AddressInfo, createServer } from 'node:net'
import { join } from 'node:path'
// The owner would load this within the deadline of a call, which takes long from the sources.
import '@goethe/server'
import { type SharedLog, openSharedLog } from '@goethe/shared'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { jsonLines, runGoethe } from '../../tests-support/run-goethe.js'
import { temporaryFolder } from '../../tests-support/temporary-folder.js'

describe('beside an application that shares its directory', () => {
  let temporary: Awaited<ReturnType<typeof temporaryFolder>>
  let data: string
  let application: SharedLog
  const goethe = (...args: string[]) => runGoethe([...args, '--data', data])

  beforeAll(async () => {
    temporary = await temporaryFolder()
    data = join(temporary.folder, 'log')
    application = await openSharedLog(data, { durability: 'os' })
    await application.append('orders', 'Faust')
  })
  afterAll(async () => {
    await application.close()
    await temporary.remove()
  })

  it('commands read, append and verify', async () => {
    expect(await goethe('read', 'orders', '--payload=raw')).toMatchObject({ stdout: 'Faust\n' })
    expect(await goethe('append', 'books', 'Egmont')).toMatchObject({ code: 0, stderr: '' })
    expect((await application.seek('books', 'end'))?.text()).toBe('Egmont')
    expect(await goethe('verify')).toMatchObject({ code: 0 })
  })

  it('a backup can be restored', async () => {
    const [file, copy] = [join(temporary.folder, 'backup'), join(temporary.folder, 'copy')]
    expect(await goethe('backup', file)).toMatchObject({ code: 0 })
    expect(await runGoethe(['restore', file, '--data', copy])).toMatchObject({ code: 0 })
    const read = await runGoethe(['read', 'orders', '--payload=raw', '--data', copy])
    expect(read.stdout).toBe('Faust\n')
  })

  it('doctor checks the events through the owner', async () => {
    const findings = jsonLines((await goethe('doctor')).stdout)
    expect(findings.filter(({ what }) => what === 'lock' || what === 'events')).toMatchObject([
      { state: 'good', message: expect.stringContaining('shares it') },
      { state: 'good' },
    ])
  })

  it('open prints the link of a console, and runs until it is interrupted', async () => {
    const environment = { BROWSER: join(temporary.folder, 'no-browser') }
    expect(
      await runGoethe(['open', '--data', data], { environment, interruptAt: 'key=' }),
    ).toMatchObject({ code: 0, stdout: expect.stringMatching(/^http:\/\/127.0.0.1:\d+\/\?key=/) })
    expect(await goethe('open', 'http://127.0.0.1:1')).toMatchObject({ code: 2 })
    expect(await runGoethe(['open', '--data', join(temporary.folder, 'none')])).toMatchObject({
      stderr: expect.stringContaining('There is no log'),
    })
  })

  it('open uses the port that the user names, and says if that is taken', async () => {
    const other = createServer()
    await once(other.listen(0, '127.0.0.1'), 'listening')
    const { port } = other.address() as AddressInfo
    const environment = { BROWSER: join(temporary.folder, 'no-browser') }
    const open = (...args: string[]) =>
      runGoethe(['open', ...args], { environment, interruptAt: 'key=' })
    const args = ['--data', data, '--port', String(port)]
    expect((await open(...args)).stderr).toContain(`port ${port}: another program uses it`)
    await once(other.close(), 'close')
    expect((await open(...args)).stdout).toContain(`http://127.0.0.1:${port}/?key=`)
    expect(await open('--port', '8080')).toMatchObject({ code: 2 })
    expect(await open('--data', data, '--port', '65536')).toMatchObject({ code: 2 })
  })

  it('a repair waits until the application has ended, and ignores the files of sharing', async () => {
    const repair = () => goethe('repair', '--to', join(temporary.folder, 'repaired'))
    expect((await repair()).stderr).toMatch(/GOETHE_LOCKED.*\s+Stop that program/)
    await application.close()
    expect(jsonLines((await repair()).stdout)).toMatchObject([
      { lost: [], damage: [], unknown: [] },
    ])
  })
})
