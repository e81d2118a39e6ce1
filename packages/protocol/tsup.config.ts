import { packageConfig } from '../../build-settings/package-config.ts'

export default packageConfig({
  index: 'src/index.ts',
  'consumer-options': 'src/consumer-options.ts',
  fetch: 'src/fetch/watched-fetch.ts',
  text: 'src/text.ts',
})
