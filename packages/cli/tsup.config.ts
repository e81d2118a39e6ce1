import { packageConfig } from '../../build-settings/package-config.ts'

// A command, not a library. src/main.ts starts with `#!/usr/bin/env node`, which tsup keeps.
export default packageConfig({ main: 'src/main.ts' })
