// Notes which files a package bundles, and writes their licence notices beside its code.
import { realpathSync, writeFileSync } from 'node:fs'
import { resolve } from 'node:path'
import type { Metafile, Plugin } from 'esbuild'
import { licenceNotices } from './licence-notices.ts'

/** A process builds one package, but may call esbuild several times for it. */
const bundled = new Set<string>()

/** Every call of esbuild whose output is published needs this plugin. */
export const noteBundledFiles: Plugin = {
  name: 'note-bundled-files',
  setup({ initialOptions, onEnd }) {
    initialOptions.metafile = true
    onEnd(({ metafile }) => {
      for (const file of Object.values(metafile?.outputs ?? {}).flatMap(sourcesOf))
        bundled.add(file)
    })
  },
}

/** Returns the files whose code is in an output of esbuild. */
export function sourcesOf({ inputs }: Metafile['outputs'][string]) {
  return Object.entries(inputs)
    .filter(([, { bytesInOutput }]) => bytesInOutput > 0)
    .map(([path]) => resolve(path))
}

/**
 * Writes the notices of all that has been bundled so far into `dist`, unless there are none.
 *
 * @param inlined packages whose declarations become part of ours
 */
export function writeNotices(inlined: string[]) {
  for (const name of inlined) bundled.add(realpathSync(`node_modules/${name}/package.json`))
  const notices = licenceNotices(bundled)
  if (notices === '') return
  const heading = 'The files in this folder contain parts of the following packages.'
  writeFileSync('dist/THIRD-PARTY-NOTICES.txt', `${heading}\n\n${notices}`)
}
