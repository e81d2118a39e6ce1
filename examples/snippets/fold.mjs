// @ts-nocheck: plain JavaScript, which knows no types of events
import { EventLog } from 'goethe/core'
import { MemoryLevel } from 'memory-level'

const log = await EventLog.open(new MemoryLevel())

//#region
import { fold } from 'goethe/core'

const visits = { cache: 'visits', initial: () => 0, evolve: (count) => count + 1 }
await log.append('visits', ['home', 'shop'])
const { state, position } = await fold(log, 'visits', visits)
console.log(state, typeof position) //=> 2 string
//#endregion
