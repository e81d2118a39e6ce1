// `npm run shop`: installs and builds what is missing, and then runs the example of a shop.
import { setUp } from '../build/set-up.ts'

const reports = await setUp()
if (reports.some(({ result }) => result !== 'ok')) process.exit(1)

await import('../../examples/shop/main.ts')
