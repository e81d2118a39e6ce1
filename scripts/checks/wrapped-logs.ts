// Writes a program that uses each kind of log with each documented combination of wrappers.
import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'

const kinds = ['embedded', 'shared', 'client', 'web']
const checked = ['', ', { strict: true }', ', { exact: false }', ', { strict: true, exact: false }']
const wrappers = [
  'plain',
  'withTracing(plain)',
  ...checked.flatMap((options) => [
    `withSchemas(plain, schemas${options})`,
    `withTracing(withSchemas(plain, schemas${options}))`,
    `withSchemas(withTracing(plain), schemas${options})`,
  ]),
]

/** Writes the copies of `wrapped.ts` in the folder, and `wrapped-all.ts`, which runs them. */
export function writeWrappedLogs(folder: string) {
  const template = readFileSync(join(folder, 'wrapped.ts'), 'utf8')
  const lines = ["import { closeLogs } from './logs.js'"]
  for (const kind of kinds) {
    for (const [index, wrapper] of wrappers.entries()) {
      const name = `wrapped-${kind}-${index}`
      const copy = fill(fill(template, 'the log', `logs.${kind}`), 'the wrappers', wrapper)
      writeFileSync(join(folder, `${name}.ts`), copy)
      lines.push(`await import('./${name}.js')`)
    }
  }
  writeFileSync(join(folder, 'wrapped-all.ts'), [...lines, 'await closeLogs()'].join('\n'))
}

function fill(text: string, mark: string, expression: string) {
  const marked = new RegExp(`= .* // ${mark}$`, 'm')
  if (!marked.test(text)) throw new Error(`wrapped.ts has no line with the mark "${mark}"`)
  return text.replace(marked, `= ${expression}`)
}
