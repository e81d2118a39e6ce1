/**
 * Lets the entry `goethe` load the gRPC client at the first call of `connect`.
 *
 * As in deferred-packages.ts, the code goes into a CommonJS file. But the client must share core with the rest of the
 * bundle, or its errors and events would have other classes, and Jest cannot `require` an ES module. So the file
 * exports a function, whose caller supplies the modules that the client imports.
 *
 * `goethe/client` and the command keep an ES module of the client, from which a bundler can drop what is unused.
 */
import { mkdir, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { type Plugin, build } from 'esbuild'
import { withClassNames } from '../build-settings/class-names.mjs'

const supplied = ['@goethe/core', '@goethe/core/contract', '@goethe/core/internal', '@grpc/grpc-js']

const deferredConnect = `
  ${supplied.map((name, at) => `import * as module${at} from '${name}'`).join('\n')}
  import { checkHttp2Timers } from '../packages/client/src/connection/http2-timers.js'
  import load from './load-connect.cjs'

  function supply(name) {
    // A copy has plain properties, which are faster than the getters of a namespace.
    ${supplied.map((name, at) => `if (name === '${name}') return { ...module${at} }`).join('\n')}
    return process.getBuiltinModule(name)
  }

  let client
  export function connect(addresses, options) {
    if (client === undefined) void checkHttp2Timers()
    const modules = {}
    client ??= load()((name) => (modules[name] ??= supply(name)))
    return client.connect(addresses, options)
  }`

export const deferredClient: Plugin = {
  name: 'deferred-client',
  setup({ initialOptions, onStart, onResolve, onLoad }) {
    const namespace = 'deferred-client'
    onStart(() => writeClient(initialOptions.outdir!))
    onResolve({ filter: /\/client\/src\/connect\.js$/ }, () => ({ path: 'connect', namespace }))
    onResolve({ filter: /\.cjs$/, namespace }, ({ path }) => ({ path, external: true }))
    onLoad({ filter: /./, namespace }, () => ({ contents: deferredConnect, resolveDir: '.' }))
  },
}

async function writeClient(folder: string): Promise<void> {
  const { outputFiles } = await build({
    entryPoints: ['../packages/client/src/connect.ts'],
    tsconfig: 'tsconfig.json',
    external: supplied,
    bundle: true,
    write: false,
    format: 'cjs',
    platform: 'node',
    target: 'node20.19',
    banner: { js: '"use strict";\nmodule.exports = function (require) {\nconst module = {};' },
    footer: { js: 'return module.exports;\n};' },
  })
  await mkdir(folder, { recursive: true })
  await writeFile(join(folder, 'connect.cjs'), withClassNames(outputFiles[0]!.text))
  await writeFile(
    join(folder, 'load-connect.cjs'),
    "module.exports = () => require('./connect.cjs')\n",
  )
}
