import { classNames } from './class-names.mjs'

/**
 * Returns how tsup builds a package of `packages`, for tests and benchmarks. It writes no declarations, because the
 * compiler reads the sources.
 *
 * @param {Record<string, string>} entry source files by the names of their entries
 * @param {{ portable?: boolean, esbuildPlugins?: import('esbuild').Plugin[] }} [options] portable: whether the
 * package also runs without Node.js
 * @returns {import('tsup').Options}
 */
export function packageConfig(entry, { portable = false, esbuildPlugins = [] } = {}) {
  return {
    entry,
    format: 'esm',
    target: portable ? 'es2024' : 'node26',
    platform: portable ? 'neutral' : 'node',
    clean: true,
    sourcemap: true,
    loader: { '.sql': 'text' },
    plugins: [classNames],
    esbuildPlugins,
    removeNodeProtocol: false,
  }
}
