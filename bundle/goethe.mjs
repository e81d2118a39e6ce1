#!/usr/bin/env node
// The command `goethe`: in the repository the one that is built in packages/cli, which `npm start`
// keeps up to date, and in an installed package the bundled one.
import { existsSync } from 'node:fs'

const built = ['../packages/cli/dist/main.js', './dist/main.js']
const main = built.map((path) => new URL(path, import.meta.url)).find((url) => existsSync(url))
const [major = 0, minor = 0] = process.versions.node.split('.').map(Number)
// Bun and Deno report a version of Node.js too, which says little about their features.
const isOld =
  (major < 26 || (major === 26 && minor < 15)) &&
  !('bun' in process.versions || 'deno' in process.versions)
if (isOld) {
  console.error(`Goethe needs Node.js 26.15 or newer, and this is ${process.versions.node}`)
  process.exitCode = 1
} else if (main === undefined) {
  console.error('The command line is not built yet: npm start installs, builds and starts a server')
  process.exitCode = 1
} else {
  await import(main.href)
}
