import { noteBundledFiles, writeNotices } from './bundled-files.mjs'
import { classNames } from './class-names.mjs'
import { writeDeclarations } from './declarations.mjs'

/**
 * Returns how tsup builds a package of `packages`. The option `--no-dts` of tsup leaves out the
 * declarations.
 *
 * @param {Record<string, string>} entry source files by the names of their entries
 * @param {{ portable?: boolean, declarations?: boolean, inlined?: string[], beside?: Record<string, string>, esbuildPlugins?: import('esbuild').Plugin[] }} [options] portable:
 * whether the package also runs without Node.js; declarations: false if programs import no types of
 * it; inlined: packages whose declarations become part of these; beside: entries that are built in
 * another way, for which this only writes the declarations
 * @returns {(options: import('tsup').Options) => import('tsup').Options}
 */
export function packageConfig(
  entry,
  { portable = false, declarations = true, inlined = [], beside = {}, esbuildPlugins = [] } = {},
) {
  return ({ dts }) => ({
    entry,
    format: 'esm',
    target: portable ? 'es2022' : 'node20.19',
    platform: portable ? 'neutral' : 'node',
    clean: ['**/*', ...Object.keys(beside).map((name) => `!${name}.js*`)],
    sourcemap: true,
    loader: { '.sql': 'text' },
    plugins: [classNames],
    esbuildPlugins: [...esbuildPlugins, noteBundledFiles],
    removeNodeProtocol: false,
    async onSuccess() {
      writeNotices(inlined)
      if (!declarations || dts === false) return
      await writeDeclarations(process.cwd(), entry, { inlined })
      if (Object.keys(beside).length > 0)
        await writeDeclarations(process.cwd(), beside, { inlined })
    },
  })
}
