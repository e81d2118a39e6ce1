import { readFileSync, readdirSync, statSync } from 'node:fs'
import { openLog } from 'goethe'

const isInFiles = () =>
  readdirSync('my-log', { recursive: true, encoding: 'utf8' })
    .map((name) => `my-log/${name}`)
    .some((path) => statSync(path).isFile() && readFileSync(path).includes('Lotte Buff'))

let log = await openLog('./my-log')
await log.append('session-1', ['Lotte Buff', 'Werther'])
await log.append('session-2', 'Lotte Buff')
await log.trim('session-1', { before: 2 })
await log.trim('session-2', { before: 2 })
await log.close()
console.log(isInFiles()) //=> true
log = await openLog('./my-log')

//#region
const match = { tags: ['no-event-has-this-tag'] }
await log.redact({ prefix: 'session-' }, { match, reason: 'Erase trimmed events' })
await log.waitForErasure()
//#endregion

console.log((await log.seek('session-1', 'start'))?.text()) //=> Werther
await log.close()
console.log(isInFiles()) //=> false
