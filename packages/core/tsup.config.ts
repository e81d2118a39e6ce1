import { packageConfig } from '../../build-settings/package-config.mjs'

const entry = {
  index: 'src/index.ts',
  contract: 'src/contract.ts',
  basics: 'src/basics.ts',
  engine: 'src/engine.ts',
  internal: 'src/internal.ts',
  repair: 'src/repair.ts',
  testing: 'src/testing.ts',
  conformance: 'conformance/index.ts',
}

// As a dependency typed-emitter would break the types of consumers with `nodenext`, and install rxjs.
export default packageConfig(entry, { portable: true, inlined: ['typed-emitter'] })
