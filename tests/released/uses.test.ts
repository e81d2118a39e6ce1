// The programs in `uses` guard the released types only while nobody adapts them to a change.
import { createHash } from 'node:crypto'
import { existsSync, readFileSync, readdirSync, writeFileSync } from 'node:fs'
import { basename, dirname, join } from 'node:path'
import { expect, test } from 'vitest'
import { releasedFiles } from '../../scripts/support/releases.mjs'
import { filesIn } from '../../scripts/support/unless-done.mjs'

test('the programs of all releases but the newest are unchanged', () => {
  const added = process.env['GOETHE_TEST_KEEP_RELEASED']
  for (const file of releasedFiles('uses.sha256')) {
    const release = dirname(file)
    // Its declarations guard the programs of the newest release, until `npm run keep-released` adds another.
    if (existsSync(join(release, 'declarations'))) {
      if (added === undefined || added === release) continue
      writeFileSync(file, checksumsOf(release))
    }
    expect(checksumsOf(release), `Undo the change in uses/${basename(release)}`).toBe(
      readFileSync(file, 'utf8'),
    )
  }
})

// No release keeps declarations for the folders with a suffix, so their programs have checksums from the start.
test('the programs that import the package goethe, or that came after their release, are unchanged', async () => {
  const uses = join(import.meta.dirname, 'uses')
  const names = readdirSync(uses).filter((one) => /^[\d.]+-\w+$/.test(one))
  expect(names).not.toEqual([])
  for (const name of names) {
    await expect(checksumsOf(name), `Undo the change in uses/${name}`).toMatchFileSnapshot(
      join(uses, `${name}.sha256`),
    )
  }
})

function checksumsOf(release: string): string {
  return filesIn(join(import.meta.dirname, 'uses', basename(release)))
    .map(
      (file) =>
        `${createHash('sha256').update(readFileSync(file)).digest('hex')}  ${basename(file)}\n`,
    )
    .join('')
}
