import { fileURLToPath } from 'node:url'
import type { Options } from 'tsup'
import { packageConfig } from '../../build-settings/package-config.mjs'

const web = { web: 'src/web/index.ts' }

// As a dependency typed-emitter would break the types of consumers with `nodenext`, and install rxjs.
const index = packageConfig(
  { index: 'src/index.ts', local: 'src/local.ts' },
  { inlined: ['typed-emitter'], beside: web },
)
const browser = packageConfig(web, { portable: true, declarations: false })

export default (options: Options): Options[] => [
  index(options),
  // A page can load this file as it is, because it has what it needs of core and protocol.
  {
    ...browser(options),
    clean: false,
    noExternal: [/^@goethe\/(core|protocol)/],
    esbuildOptions: (build) => {
      // The sources, so that this build needs no other one before it.
      const noDirectories = new URL('../directory-lock/src/no-directories.ts', import.meta.url)
      build.alias = { '@goethe/directory-lock': fileURLToPath(noDirectories) }
    },
  },
]
