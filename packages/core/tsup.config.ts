import { packageConfig } from '../../build-settings/package-config.ts'

const entry = {
  index: 'src/index.ts',
  basics: 'src/basics.ts',
  engine: 'src/engine.ts',
  internal: 'src/internal.ts',
  repair: 'src/repair.ts',
  testing: 'src/testing.ts',
}

export default packageConfig(entry, { portable: true })
