import { fileURLToPath } from 'node:url'

/** The module of `@goethe/console` that the build fills with the page. */
export const pageSource = /[/\\]console[/\\]src[/\\]page-source\.ts$/

/**
 * Returns the code of a module with the console's scripts and styles as text. The page runs in a browser, so
 * it has a build of its own.
 */
export async function pageModule() {
  // The command line starts sooner without the bundler.
  const { build } = await import('esbuild')
  const { outputFiles } = await build({
    entryPoints: { page: inPage('main.tsx'), workflows: inPage('workflows/client.ts') },
    // Other packages may not be built yet.
    alias: {
      '@goethe/directory-lock': fileURLToPath(
        new URL('../directory-lock/src/no-directories.ts', import.meta.url),
      ),
    },
    bundle: true,
    minify: true,
    format: 'esm',
    target: 'es2022',
    jsx: 'automatic',
    jsxImportSource: 'preact',
    charset: 'utf8',
    legalComments: 'none',
    // Names of the files in the result; nothing is written.
    outdir: 'page',
    write: false,
    logLevel: 'silent',
  })
  /** @param {string} ending */
  const text = (ending) => outputFiles.find(({ path }) => path.endsWith(ending))?.text ?? ''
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
