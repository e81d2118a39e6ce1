import { globSync } from 'node:fs'
import { join } from 'node:path'

/** The paths of the files with the sizes and delays of the engine on abstract-level. */
export const tuningFiles = globSync(join(import.meta.dirname, '../src/level/**/tuning.ts'))
