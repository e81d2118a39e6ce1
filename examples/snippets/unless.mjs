import { EventLog, isGoetheError } from 'goethe/core'
import { MemoryLevel } from 'memory-level'

const log = await EventLog.open(new MemoryLevel())

//#region
const match = { tags: ['name:lotte'] }
const register = () => log.append('users', { type: 'Registered', ...match }, { unless: { match } })
await register()
await register().catch((error) => console.log(isGoetheError(error, 'GOETHE_CONFLICT'))) //=> true
//#endregion
