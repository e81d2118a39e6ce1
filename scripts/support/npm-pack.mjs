import { run } from './run.mjs'

/**
 * Runs `npm pack` for one package, and resolves with what npm says about the file.
 *
 * @param {string[]} args
 * @param {Parameters<typeof run>[2]} [options]
 * @returns {Promise<{ name: string, version: string, filename: string, size: number, integrity: string, files: { path: string }[] }>}
 */
export async function npmPack(args, options) {
  const printed = await run('npm', ['pack', '--json', ...args], options)
  // npm 12 prints an object by package name, and earlier versions print an array.
  return Object.values(JSON.parse(printed))[0]
}
