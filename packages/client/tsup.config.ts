import { fileURLToPath } from 'node:url'
import type { Options } from 'tsup'
import { packageConfig } from '../../build-settings/package-config.ts'

export default [
  // Both builds run at once, so this one must not remove the files of the other.
  {
    ...packageConfig({ index: 'src/index.ts', local: 'src/local.ts' }),
    clean: ['!web.js*'],
  },
  // A page can load this file as it is, because it has what it needs of core and protocol.
  {
    ...packageConfig({ web: 'src/web/index.ts' }, { portable: true }),
    clean: false,
    noExternal: [/^@goethe\/(core|protocol)/],
    esbuildOptions: (build) => {
      // The sources, so that this build needs no other one before it.
      const noDirectories = new URL('../directory-lock/src/no-directories.ts', import.meta.url)
      build.alias = { '@goethe/directory-lock': fileURLToPath(noDirectories) }
    },
  },
] satisfies Options[]
