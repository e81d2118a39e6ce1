// Every command imports this file first. It uses only syntax that old versions of Node.js can
// parse, so that they print this message instead of a syntax error.
import { readFileSync } from 'fs'

const { engines } = JSON.parse(readFileSync(new URL('../../package.json', import.meta.url), 'utf8'))
const oldest = engines.node.replace('>=', '')

const [major = 0, minor = 0] = process.versions.node.split('.').map(Number)
const [oldestMajor, oldestMinor] = oldest.split('.').map(Number)

if (major < oldestMajor || (major === oldestMajor && minor < oldestMinor)) {
  console.error(
    `Goethe needs Node ${oldest} or newer, and this is Node ${process.versions.node}. ` +
      'Please install a newer one from https://nodejs.org and try again.',
  )
  process.exit(1)
}
