// Starts a command of this folder: `node scripts/launch.mjs build/main.ts ARGUMENTS`. This file is JavaScript
// that old versions of Node.js can parse, so that they print the message below instead of failing on TypeScript.
import { readFileSync } from 'fs'
import { fileURLToPath } from 'url'

const { engines } = JSON.parse(readFileSync(new URL('../package.json', import.meta.url), 'utf8'))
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

// The command sees the arguments that it would get if Node.js had started it.
const command = new URL(String(process.argv[2]), import.meta.url)
process.argv.splice(1, 2, fileURLToPath(command))
await import(command.href)
