import { packageConfig } from '../../build-settings/package-config.ts'

// Both entries have the declarations of index.d.ts. Node.js uses the first one. Bundlers for
// browsers use the second one, which imports nothing.
const entry = { index: 'src/index.ts', 'no-directories': 'src/no-directories.ts' }

export default packageConfig(entry)
