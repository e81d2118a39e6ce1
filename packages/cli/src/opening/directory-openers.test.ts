import { readFileSync, readdirSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it } from 'vitest'

/** What commands may take from the packages that open directories. None of it creates a file in a log unchecked. */
const harmless = new Set([
  ...['diskSpace', 'hasSegments', 'isShared', 'otherUserError', 'replaceFile', 'syncDirectory'],
  'syncHandle',
  ...[
    'bucketWarnings',
    'checkBucket',
    'describeBucket',
    'defaultConfig',
    'everybody',
    'hashToken',
    'newToken',
  ],
  ...['absolutePath', 'isUnwritable', 'openConsolePort', 'openGuardedPort', 'openSharedLog'],
])

const sources = join(import.meta.dirname, '..')
const packages = "'@goethe/(?:bucket|cluster|server|shared|store)[/\\w]*'"
const imports = new RegExp(
  `(?:const|import) {([^}]*)} (?:=\\s+await import\\(|from )${packages}`,
  'g',
)

it('no command opens a directory without the check for another user', () => {
  const unchecked = readdirSync(sources, { recursive: true, encoding: 'utf8' })
    .filter((name) => /(?<!\.test|directory-openers)\.ts$/.test(name))
    .flatMap((name) => {
      const text = readFileSync(join(sources, name), 'utf8')
      const taken = [...text.matchAll(imports)].flatMap(([, names]) => names!.split(','))
      const called =
        text.match(/\.(startServer|openStore|openBucketLog|re(store|pair)Log)\b/g) ?? []
      return [...taken, ...called]
        .map((one) => one.trim())
        .filter((one) => one !== '' && !one.startsWith('type ') && !harmless.has(one))
        .map((one) => `${name}: ${one}`)
    })
  expect(unchecked).toEqual([])
})
