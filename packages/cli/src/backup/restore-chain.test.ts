import { GoetheError } from '@goethe/core'
import { expect, test } from 'vitest'
import { restoreChain } from './restore-chain.js'

async function restoreFile(file: string): Promise<void> {
  if (file.startsWith('refused')) throw new GoetheError('GOETHE_NOT_EMPTY', file)
  if (file === 'damaged') throw new GoetheError('GOETHE_CORRUPT', file)
}

const isOld = (file: string) => Promise.resolve(!file.endsWith('new'))

test('a refused backup of an earlier version does not matter if the log takes the next one', async () => {
  await expect(restoreChain(['refused', 'taken'], restoreFile, isOld)).resolves.toBeUndefined()
})

test.each([
  [['taken', 'refused'], 'refused'],
  [['refused first', 'refused too', 'taken'], 'refused first'],
  [['refused new', 'taken'], 'refused new'],
  [['damaged', 'taken'], 'damaged'],
])('the chain %j fails with its first error', async (files, message) => {
  await expect(restoreChain(files, restoreFile, isOld)).rejects.toThrow(message)
})
