// `npm run generate`: formats the proto files and generates code from them. Run it after each
// change to them.
import '../support/check-node.mjs'

// Imported after the check of Node.js, because an old version cannot parse these modules.
const { generate } = await import('./proto.mjs')
const { setUpTools } = await import('./set-up.mjs')
const { step } = await import('../support/step.mjs')

const reports = [await setUpTools()]
if (reports[0]?.result === 'ok') {
  reports.push(await step('generate', 'Generating code from the proto files', generate))
}
process.exitCode = reports.every(({ result }) => result === 'ok') ? 0 : 1
