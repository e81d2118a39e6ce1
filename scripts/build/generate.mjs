// `npm run generate`: formats the proto files and generates code from them, and writes the reference of the plain log.
// Run it after each change to the proto files or to the public API and its comments.
import '../support/check-node.mjs'

// Imported after the check of Node.js, because an old version cannot parse these modules.
const { writeApiPage } = await import('./api-page/page.mjs')
const { generate } = await import('./proto.mjs')
const { setUpTools } = await import('./set-up.mjs')
const { step } = await import('../support/step.mjs')

const reports = [await setUpTools()]
if (reports[0]?.result === 'ok') {
  reports.push(await step('generate', 'Generating code from the proto files', generate))
  reports.push(await step('api', 'Writing the reference of the plain log', writeApiPage))
}
process.exitCode = reports.every(({ result }) => result === 'ok') ? 0 : 1
