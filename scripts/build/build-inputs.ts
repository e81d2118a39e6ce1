import { basename, join } from 'node:path'
import { root } from '../support/run.ts'
import { filesIn } from '../support/unless-done.ts'

const shared = [
  'build-settings/bundled-files.ts',
  'build-settings/class-names.ts',
  'build-settings/declarations.ts',
  'build-settings/licence-notices.ts',
  'build-settings/package-config.ts',
  'package.json',
  'tsconfig.base.json',
  'pnpm-lock.yaml',
]

/** The other packages whose sources a build contains: the web client, and the console's page. */
const inlined: Record<string, string[]> = {
  client: ['core', 'directory-lock', 'protocol'],
  console: ['client', 'core', 'directory-lock', 'protocol', 'workflows'],
}

/** Returns the files on which the build of a package depends. */
export function packageInputs(folder: string) {
  const others = inlined[basename(folder)] ?? []
  return buildInputs(folder, ...others.map((name) => join(root, 'packages', name, 'src')))
}

/** Returns the files on which the build of these folders depends. */
export function buildInputs(...folders: string[]) {
  const sources = folders
    .flatMap(filesIn)
    .filter((path) => !/\.test\.ts$|[/\\]tests-support[/\\]/.test(path))
  return [...sources, ...shared.map((path) => join(root, path))]
}
