import { join } from 'node:path'
import { build } from 'esbuild'
import { root } from '../../scripts/run.mjs'

/** Bundles the campaigns with the sources of the packages. Resolves with the path of the program. */
export async function bundleCampaigns() {
  const outfile = join(root, 'node_modules/.campaigns/campaigns.mjs')
  await build({
    entryPoints: [join(root, 'tests/campaigns/main.ts')],
    outfile,
    bundle: true,
    format: 'esm',
    platform: 'node',
    target: 'node20.19',
    external: ['classic-level', 'fs-native-extensions'],
    alias: { '@goethe/directory-lock': join(root, 'packages/directory-lock/src/index.ts') },
    tsconfig: join(root, 'tsconfig.base.json'),
    // Some dependencies are CommonJS.
    banner: { js: "const require = (await import('node:module')).createRequire(import.meta.url)" },
  })
  return outfile
}
