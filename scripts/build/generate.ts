// `npm run generate`: formats the proto files and generates code from them, and writes the reference of the plain log.
// Run it after each change to the proto files or to the public API and its comments.
import { writeApiPage } from './api-page/page.ts'
import { generate } from './proto.ts'
import { setUpTools } from './set-up.ts'
import { step } from '../support/step.ts'

const reports = [await setUpTools()]
if (reports[0]?.result === 'ok') {
  reports.push(await step('generate', 'Generating code from the proto files', generate))
  reports.push(await step('api', 'Writing the reference of the plain log', writeApiPage))
}
process.exitCode = reports.every(({ result }) => result === 'ok') ? 0 : 1
