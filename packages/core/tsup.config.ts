import { readdirSync } from 'node:fs'
import { packageConfig } from '../../build-settings/package-config.ts'

const subjects = readdirSync(new URL('src/internal', import.meta.url)).map((file) =>
  file.replace(/\.ts$/, ''),
)

const entry = {
  index: 'src/index.ts',
  ...Object.fromEntries(subjects.map((name) => [`internal/${name}`, `src/internal/${name}.ts`])),
  repair: 'src/repair.ts',
  testing: 'src/testing.ts',
}

export default packageConfig(entry, { portable: true })
