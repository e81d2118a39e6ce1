import type { Plugin } from 'esbuild'

/** Makes the bundle import leveldb-check.ts before classic-level. The check is a file of its own, because imports run first. */
export const checkedLevelDb: Plugin = {
  name: 'checked-leveldb',
  setup({ onResolve, onLoad }) {
    onResolve({ filter: /./, namespace: 'checked' }, ({ path }) => ({ path, external: true }))
    onResolve({ filter: /^classic-level$/ }, ({ path }) => ({ path, namespace: 'checked' }))
    onLoad({ filter: /./, namespace: 'checked' }, () => ({
      contents: "import './leveldb-check.js'; export { ClassicLevel } from 'classic-level'",
    }))
  },
}
