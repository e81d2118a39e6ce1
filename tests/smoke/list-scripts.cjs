// For `node --require`: writes the URLs of all scripts that the process compiles to scripts.json.
const { writeFileSync } = process.getBuiltinModule('node:fs')
const { Session } = process.getBuiltinModule('node:inspector')

/** @type {string[]} */
const urls = []
const session = new Session()
session.connect()
session.on('Debugger.scriptParsed', ({ params }) => urls.push(params.url))
session.post('Debugger.enable')
process.on('exit', () => writeFileSync('scripts.json', JSON.stringify(urls)))
