// The licences of bundled packages require that each copy carries their notices.
import { readFileSync, readdirSync } from 'node:fs'
import { join } from 'node:path'

/** These ask for nothing but their notices. Read a licence before you add it. */
const knownLicences = new Set(['Apache-2.0', 'BSD-3-Clause', 'ISC', 'MIT'])

interface BundledPackage {
  /** Its name, version and licence. */
  title: string
  licences: string[]
  hasLicenceFile: boolean
  text: string
}

/**
 * Returns the notices of the installed packages that these files belong to, or '' if all files are our own.
 * Throws if a licence is unknown.
 */
export function licenceNotices(files: Iterable<string>) {
  const packages = [...Map.groupBy([...files].sort(), packageFolderOf)]
    .filter(([folder]) => folder !== '')
    .map(([folder, sources]) => readPackage(folder, sources))
  const byText = Map.groupBy(packages, (one) =>
    one.hasLicenceFile ? one.text : `${referToTerms(one, packages)}\n\n${one.text}`,
  )
  return [...byText]
    .map(([text, group]) =>
      ['='.repeat(80), ...group.map(({ title }) => title), '', text, ''].join('\n'),
    )
    .join('\n')
}

function packageFolderOf(file: string) {
  return /^.*\/node_modules\/(@[^/]+\/)?[^/]+/.exec(file.replaceAll('\\', '/'))?.[0] ?? ''
}

/** @param sources its bundled files */
function readPackage(folder: string, sources: string[]): BundledPackage {
  const { name, version, license = 'none', author } = JSON.parse(read(join(folder, 'package.json')))
  const licences = String(license)
    .replaceAll(/[()]/g, '')
    .split(/ AND | OR /)
  if (!licences.every((licence) => knownLicences.has(licence))) {
    throw new Error(
      `The bundled package ${name} has an unknown licence: ${JSON.stringify(license)}. ` +
        'Remove the package, or read its licence and add it to build-settings/licence-notices.ts.',
    )
  }
  const texts = textsIn(folder, /^(licen[cs]e|copying)/i)
  const hasLicenceFile = texts.length > 0
  if (!hasLicenceFile) {
    if (author) texts.push(`Author: ${author.name ?? author}`)
    texts.push(...scatteredNotices(folder, sources))
  }
  const text = [...texts, ...textsIn(folder, /^notice/i)].join('\n\n')
  return { title: `${name} ${version}, ${license}`, licences, hasLicenceFile, text }
}

/** Returns what the README and the first comments of the sources say about the licence. */
function scatteredNotices(folder: string, sources: string[]) {
  const sections = textsIn(folder, /^readme/i).flatMap(
    (text) => /^#+ licen[cs]e\n((?:(?!\n#)[^])*)/im.exec(text)?.[1] ?? [],
  )
  const headers = sources
    .flatMap((file) => /^(?:\/\/.*\n)+|^\/\*[^]*?\*\//m.exec(read(file))?.[0] ?? [])
    .filter((comment) => /copyright/i.test(comment))
    .map((comment) => comment.replaceAll(/^\/\/ ?/gm, ''))
  return new Set([...sections, ...headers].map((text) => text.trim()))
}

/** @param one a package without a licence file */
function referToTerms({ title, licences }: BundledPackage, packages: BundledPackage[]) {
  const references = licences.map((licence) => {
    const other = packages.find((one) => one.hasLicenceFile && one.licences.join() === licence)
    if (other === undefined)
      throw new Error(`No bundled package has the licence text for ${title}.`)
    return `For the terms, see ${other.title}.`
  })
  return ['The package has no licence file.', ...references].join('\n')
}

function textsIn(folder: string, names: RegExp) {
  return readdirSync(folder)
    .filter((name) => names.test(name))
    .map((name) => read(join(folder, name)))
}

function read(file: string) {
  return readFileSync(file, 'utf8').replaceAll('\r\n', '\n').trim()
}
