import { packageConfig } from '../../build-settings/package-config.mjs'

export default packageConfig({
  index: 'src/index.ts',
  repair: 'src/repair.ts',
  serving: 'src/serving.ts',
})
