import { EventLog } from 'goethe/core'
import { MemoryLevel } from 'memory-level'

const log = await EventLog.open(new MemoryLevel())

//#region
const match = { tags: ['name:lotte'] }
const register = () => log.append('users', { type: 'Registered', ...match }, { unless: { match } })
await register()
await register().catch(({ code }) => console.log(code)) //=> GOETHE_CONFLICT

await log.append('account-7', { type: 'Opened' }, { expect: 'empty' })
const withdraw = () => log.append('account-7', { type: 'Withdrawn' }, { expect: 1 })
await withdraw()
await withdraw().catch(({ details }) => console.log(details.lastSequence)) //=> 2
//#endregion
