import { packageConfig } from '../../build-settings/package-config.ts'

export default packageConfig({ index: 'src/index.ts' })
