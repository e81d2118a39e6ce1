// `npm run build`: installs missing dependencies, and builds the packages that have changed.
import { setUp } from './set-up.ts'

const reports = await setUp()
if (reports.some(({ result }) => result !== 'ok')) process.exitCode = 1
