import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { root } from '../support/run.ts'
import { ciNeeds, isInCi } from './selection.ts'
import { allTestFiles } from './test-files.ts'
import { partOf, parts } from './test-parts.ts'

const files = allTestFiles().filter((path) => !import.meta.url.endsWith(path))
const textOf = (path: string) => readFileSync(join(root, path), 'utf8')

test('each part has files', () => {
  expect(new Set(files.map(partOf))).toEqual(new Set(Object.keys(parts)))
})

test('the workflow has a job for each part', () => {
  const [, jobs] = /part:\s+\[([^\]]*)\]/.exec(textOf('.github/workflows/test.yml'))!
  expect(jobs!.match(/[\w-]+/g)).toEqual(expect.arrayContaining(['static', ...Object.keys(parts)]))
})

/** The names by which a test asks for the programs of each step. */
const uses = {
  postgresql:
    /\b(hasPostgres|hasPgbouncer|hasReleasedEngine|PostgresServer|useDatabase)\b|\/(each-store|postgres-tally)\.js/,
  etcd: /\bhasEtcd\b/,
  chromium: /\b(hasChromium|executablePath)\b/,
  minio: /condaProgram\('minio'\)/,
  python: /condaProgram\('python'\)|\bhasPython\b/,
  go: /\bhasGo\b/,
  nginx: /\bhasNginx\b/,
  nats: /\bhasNats\b/,
  nemesis: /\bwhatIsMissing\(/,
  kubernetes: /\bkubernetesTools\(/,
}

const jobsOf = (path: string) => [
  parts[partOf(path)]!,
  ...(isInCi(path) ? [{ needs: ciNeeds }] : []),
]

test.each(Object.entries(uses))('each job whose tests need %s installs it', (step, use) => {
  const needing = files.filter((path) => use.test(textOf(path)))
  expect(needing).not.toEqual([])
  expect(needing.filter((path) => jobsOf(path).some(({ needs }) => !needs.includes(step)))).toEqual(
    [],
  )
})

test('a test skips itself only for a lack that no job has', () => {
  // Each job runs as root in a privileged container with Linux, bash, openssl and the history of git.
  const inEachJob =
    /process\.(platform|gete?uid)|isLinux|isWindows|canMount|\/dev\/fd|'bash'|'openssl'|hasLastRelease/
  const unknown = files.flatMap((path) => {
    const text = textOf(path)
    const conditions = text.matchAll(/(?:\.skipIf|\.runIf|^ +skip)\(\s*(.*)/gm)
    return [...conditions].flatMap(([, condition = '']) => {
      const [, variable] = /^(\w+) [!=]== undefined/.exec(condition) ?? []
      const source = (variable && new RegExp(`const ${variable} = .*`).exec(text)?.[0]) ?? condition
      const isKnown = [inEachJob, ...Object.values(uses)].some((known) => known.test(source))
      return isKnown ? [] : `${path}: ${condition}`
    })
  })
  expect(unknown).toEqual([])
})
