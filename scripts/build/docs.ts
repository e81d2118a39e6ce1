// `npm run docs`: builds the manual as a site with search, and serves it.
import { parseArgs } from 'node:util'
import { buildSite, serveSite, writeSite } from './site.ts'
import { step } from '../support/step.ts'

const usage = `npm run docs                 builds the site, and serves it on port 4173
npm run docs -- --port 8080  serves it on another port
npm run docs -- --build      writes it to site/dist, and tests its search`

const { build, help, port } = readOptions()
if (help) {
  console.log(usage)
} else {
  const { result } = await step('site', 'Building the site', build ? buildSite : writeSite)
  if (result !== 'ok') process.exitCode = 1
  else if (!build) await serveSite(port)
}

function readOptions() {
  try {
    const { values } = parseArgs({
      // pnpm passes the separator on.
      args: process.argv.slice(2).filter((word) => word !== '--'),
      options: {
        build: { type: 'boolean' },
        help: { type: 'boolean', short: 'h' },
        port: { type: 'string', default: '4173' },
      },
    })
    if (!/^[1-9]\d*$/.test(values.port) || Number(values.port) > 65_535)
      throw new Error('--port must be a number from 1 to 65535')
    return values
  } catch (error) {
    console.error(`${error instanceof Error ? error.message : String(error)}\n\n${usage}`)
    process.exit(1)
  }
}
