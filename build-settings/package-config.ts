import type { Plugin } from 'esbuild'
import type { Options } from 'tsup'
import { classNames } from './class-names.ts'

/**
 * Returns how tsup builds a package of `packages`, for tests and benchmarks. It writes no declarations, because the
 * compiler reads the sources.
 *
 * @param entry source files by the names of their entries
 * @param options.portable whether the package also runs without Node.js
 */
export function packageConfig(
  entry: Record<string, string>,
  { portable = false, esbuildPlugins = [] }: { portable?: boolean; esbuildPlugins?: Plugin[] } = {},
): Options {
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
