import { GoetheError } from '@goethe/core'
import { expect, test } from 'vitest'
import { restoreChain } from './restore-chain.js'

async function restoreFile(file: string): Promise<void> {
  if (file.startsWith('refused')) throw new GoetheError('GOETHE_NOT_EMPTY', file)
  if (file === 'damaged') throw new GoetheError('GOETHE_CORRUPT', file)
}

test('a refused backup does not matter if the log takes the next one', async () => {
  await expect(restoreChain(['refused', 'taken'], restoreFile)).resolves.toBeUndefined()
})

test.each([
  [['taken', 'refused'], 'refused'],
  [['refused first', 'refused too', 'taken'], 'refused first'],
  [['damaged', 'taken'], 'damaged'],
])('the chain %j fails with its first error', async (files, message) => {
  await expect(restoreChain(files, restoreFile)).rejects.toThrow(message)
})
