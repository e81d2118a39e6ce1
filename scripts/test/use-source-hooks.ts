// For `node --import`: lets the process import the TypeScript sources.
import { registerHooks } from 'node:module'
import { load, resolve } from './source-hooks.ts'

registerHooks({ resolve, load })
process.setSourceMapsEnabled(true)
