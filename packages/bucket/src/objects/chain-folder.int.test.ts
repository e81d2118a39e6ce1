import { cpSync, mkdirSync, readdirSync, renameSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { tempFolder } from '../../../core/tests-support/temp-folder.js'
import { FileObjects } from './file-objects.js'

const unavailable = { code: 'GOETHE_UNAVAILABLE' }

it('a writer takes another directory for its bucket only if that is current or empty', async () => {
  await using folder = await tempFolder()
  const at = (name: string) => join(folder.path, name)
  const swapIn = (name: string) => {
    renameSync(at('bucket'), at(`before-${name}`))
    renameSync(at(name), at('bucket'))
  }
  const objects = new FileObjects('file:///bucket', at('bucket'))
  await objects.create('chain/1', Buffer.from('Faust'))
  cpSync(at('bucket'), at('older'), { recursive: true })
  await objects.create('chain/2', Buffer.from('Egmont'))
  cpSync(at('bucket'), at('current'), { recursive: true })

  swapIn('older')
  await expect(objects.create('chain/3', Buffer.from('Tasso'))).rejects.toMatchObject(unavailable)
  await expect(objects.delete('chain/1')).rejects.toMatchObject(unavailable)
  expect(readdirSync(at('bucket/chain'))).toEqual(['1'])

  swapIn('current')
  expect(await objects.create('chain/3', Buffer.from('Tasso'))).toBe(true)

  mkdirSync(at('empty/chain'), { recursive: true })
  swapIn('empty')
  expect(await objects.create('chain/4', Buffer.from('Stella'))).toBe(true)
})

it('a reader does not take an older copy for its bucket', async () => {
  await using folder = await tempFolder()
  const at = (name: string) => join(folder.path, name)
  const [writer, reader] = [1, 2].map(() => new FileObjects('file:///bucket', at('bucket')))
  await writer!.create('chain/1', Buffer.from('Faust'))
  cpSync(at('bucket'), at('older'), { recursive: true })
  await writer!.create('chain/2', Buffer.from('Egmont'))
  await reader!.get('chain/2')
  renameSync(at('bucket'), at('away'))
  renameSync(at('older'), at('bucket'))
  await expect(reader!.get('chain/3')).rejects.toMatchObject(unavailable)
})
