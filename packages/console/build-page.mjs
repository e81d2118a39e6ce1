import { fileURLToPath } from 'node:url'
import { noteBundledFiles, sourcesOf } from '../../build-settings/bundled-files.ts'
import { licenceNotices } from '../../build-settings/licence-notices.ts'

/** The module of `@goethe/console` that the build fills with the page. */
export const pageSource = /[/\\]console[/\\]src[/\\]page-source\.ts$/

/**
 * Returns the code of a module with the console's scripts and styles as text. The page runs in a browser, so
 * it has a build of its own.
 */
export async function pageModule() {
  // The command line starts sooner without the bundler.
  const { build } = await import('esbuild')
  const { outputFiles, metafile } = await build({
    entryPoints: { page: inPage('main.tsx'), workflows: inPage('workflows/client.ts') },
    // esbuild would keep the directory in which it was loaded, and `sourcesOf` uses the current one.
    absWorkingDir: process.cwd(),
    // Other packages may not be built yet.
    alias: {
      '@goethe/directory-lock': fileURLToPath(
        new URL('../directory-lock/src/no-directories.ts', import.meta.url),
      ),
    },
    bundle: true,
    minify: true,
    format: 'esm',
    target: 'es2024',
    jsx: 'automatic',
    jsxImportSource: 'preact',
    charset: 'utf8',
    legalComments: 'none',
    metafile: true,
    plugins: [noteBundledFiles],
    // Names of the files in the result; nothing is written.
    outdir: 'page',
    write: false,
    logLevel: 'silent',
  })
  /** @param {string} file */
  const text = (file) => {
    const code = outputFiles.find(({ path }) => path.endsWith(file))?.text
    const output = metafile.outputs[`page/${file}`]
    if (code === undefined || output === undefined) throw new Error(`The page lacks ${file}`)
    // Each browser gets a copy, so the file itself carries the notices.
    return `${code}/*\n${licenceNotices(sourcesOf(output)).replaceAll('*/', '* /')}*/\n`
  }
  const files = { script: 'page.js', workflowsScript: 'workflows.js', styles: 'page.css' }
  return Object.entries(files)
    .map(([name, file]) => `export const ${name} = ${JSON.stringify(text(file))}\n`)
    .join('')
}

/** @param {string} path */
function inPage(path) {
  return fileURLToPath(new URL(`page/${path}`, import.meta.url))
}

/**
 * A plugin for esbuild that puts the page into the package.
 *
 * @type {import('esbuild').Plugin}
 */
export const consolePage = {
  name: 'console-page',
  setup({ onLoad }) {
    onLoad({ filter: pageSource }, async () => ({ contents: await pageModule() }))
  },
}

/**
 * The same for vitest, which reads the sources.
 *
 * @type {Extract<NonNullable<import('vitest/config').ViteUserConfig['plugins']>[number], { name: string }>}
 */
export const consolePageForTests = {
  name: 'console-page',
  enforce: 'pre',
  load: (id) => (pageSource.test(id) ? pageModule() : undefined),
}
