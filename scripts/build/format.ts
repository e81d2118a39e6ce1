// `npm run format`: formats the code. Arguments after `npm run format --` go to oxfmt.
import { runTool } from '../support/run.ts'
import { setUpTools } from './set-up.ts'

if ((await setUpTools()).result !== 'ok') process.exit(1)
await runTool('oxfmt/bin/oxfmt', process.argv.slice(2), { loud: true }).catch(() => {
  process.exitCode = 1
})
