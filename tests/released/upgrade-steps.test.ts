import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { upgradeSteps, withoutSteps } from './upgrade-steps.js'

const changelog = readFileSync(new URL('../../CHANGELOG.md', import.meta.url), 'utf8')
const [, newestRelease = ''] = changelog.split(/^## /m)
const sections = newestRelease.split(/^#+ /m)

test('the newest release of the changelog has each step, with the names that it removes', () => {
  const missing = upgradeSteps.flatMap(({ title, removes = [] }) => {
    const text = sections.find((section) => section.startsWith(`${title}\n`))
    return text === undefined ? [title] : removes.filter((name) => !text.includes(`\`${name}`))
  })
  expect(missing).toEqual([])
})

test('a step excuses only the names that it removes', () => {
  const steps = [{ title: 'Remove them', removes: ['--from', 'Options.follow'] }]
  const kept = [
    'lacks goethe read --from-file <>',
    'lacks goethe Options.followers',
    'lacks goethe Other.follow',
  ]
  const gone = ['lacks goethe read --from <>', 'lacks goethe Options.follow']
  expect(withoutSteps([...kept, ...gone], steps)).toEqual(kept)
})
