// Notes which files a package bundles, and writes their licence notices beside its code.
import { realpathSync, writeFileSync } from 'node:fs'
import { resolve } from 'node:path'
import { licenceNotices } from './licence-notices.mjs'

/**
 * A process builds one package, but may call esbuild several times for it.
 *
 * @type {Set<string>}
 */
const bundled = new Set()

/**
 * Every call of esbuild whose output is published needs this plugin.
 *
 * @type {import('esbuild').Plugin}
 */
export const noteBundledFiles = {
  name: 'note-bundled-files',
  setup({ initialOptions, onEnd }) {
    initialOptions.metafile = true
    onEnd(({ metafile }) => {
      for (const file of Object.values(metafile?.outputs ?? {}).flatMap(sourcesOf))
        bundled.add(file)
    })
  },
}

/**
 * Returns the files whose code is in an output of esbuild.
 *
 * @param {import('esbuild').Metafile['outputs'][string]} output
 */
export function sourcesOf({ inputs }) {
  return Object.entries(inputs)
    .filter(([, { bytesInOutput }]) => bytesInOutput > 0)
    .map(([path]) => resolve(path))
}

/**
 * Writes the notices of all that has been bundled so far into `dist`, unless there are none.
 *
 * @param {string[]} inlined packages whose declarations become part of ours
 */
export function writeNotices(inlined) {
  for (const name of inlined) bundled.add(realpathSync(`node_modules/${name}/package.json`))
  const notices = licenceNotices(bundled)
  if (notices === '') return
  const heading = 'The files in this folder contain parts of the following packages.'
  writeFileSync('dist/THIRD-PARTY-NOTICES.txt', `${heading}\n\n${notices}`)
}
