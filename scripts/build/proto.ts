// Manages the proto files, and the code that is generated from them and committed.
import { existsSync, mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { delimiter, join, relative } from 'node:path'
import { root, run } from '../support/run.ts'
import { filesIn } from '../support/unless-done.ts'

/** The package of our own protocol. The tools for proto files are installed there too. */
const protocol = join(root, 'packages/protocol')

/**
 * The packages with proto files. Those of the cluster package are the parts of etcd's API that it
 * uses.
 */
const folders = [protocol, join(root, 'packages/cluster')]

/** The proto files of the last release, as a buf image. */
const releasedImage = join(root, 'tests/released/recorded/protocol.binpb')

/** Formats the proto files, and generates the code again. */
export async function generate() {
  for (const folder of folders) {
    await buf(folder, 'format', '--write')
    await buf(folder, 'generate')
  }
  return ''
}

/**
 * Throws with the reason if the proto files break the style rules, if they are incompatible with
 * the last release, or if the committed code does not match them.
 */
export async function checkGenerated() {
  for (const folder of folders) {
    await buf(folder, 'lint')
    await buf(folder, 'format', '--diff', '--exit-code')
    await compare(folder)
  }
  await buf(protocol, 'breaking', '--against', releasedImage)
  return ''
}

/** Records the current proto files as those of the last release. */
export async function keepReleasedProtocol() {
  await buf(protocol, 'build', '--exclude-source-info', '--output', releasedImage)
}

async function compare(folder: string) {
  const output = mkdtempSync(join(tmpdir(), 'goethe-generated-'))
  try {
    await buf(folder, 'generate', '--output', output)
    const expected = contentsIn(join(output, 'src/gen'))
    const actual = contentsIn(join(folder, 'src/gen'))
    const names = [...new Set([...expected.keys(), ...actual.keys()])].sort()
    const wrong = names.filter((name) => expected.get(name) !== actual.get(name))
    if (wrong.length === 0) return
    throw new Error(
      `In ${relative(root, folder)}/src/gen are files that are not as generated; npm run generate ` +
        `corrects it\n${wrong.join('\n')}`,
    )
  } finally {
    rmSync(output, { recursive: true, force: true })
  }
}

/** Returns the contents of the files in a folder, by their relative paths. */
function contentsIn(path: string) {
  return new Map(filesIn(path).map((file) => [relative(path, file), readFileSync(file, 'latin1')]))
}

async function buf(folder: string, ...args: string[]) {
  const bin = join(protocol, 'node_modules/.bin')
  const script = join(protocol, 'node_modules/@bufbuild/buf/bin/buf')
  if (!existsSync(script)) throw new Error('buf is missing: has the install been interrupted?')
  // buf looks for the code generator in PATH.
  const env = { ...process.env, PATH: `${bin}${delimiter}${process.env['PATH'] ?? ''}` }
  await run(process.execPath, [script, ...args], { cwd: folder, env })
}
