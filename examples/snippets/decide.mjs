// @ts-nocheck: plain JavaScript, which knows no types of events
import { EventLog } from 'goethe/core'
import { MemoryLevel } from 'memory-level'

const log = await EventLog.open(new MemoryLevel())

//#region
import { decide } from 'goethe/core'

// A course has 30 seats.
const book = (student) =>
  decide(
    log,
    'courses',
    { match: { tags: ['course:1'] }, initial: () => 0, evolve: (seats) => seats + 1 },
    (seats) => (seats < 30 ? [{ type: 'Booked', tags: ['course:1', `student:${student}`] }] : []),
  )

const results = await Promise.all(Array.from({ length: 200 }, (_, student) => book(student)))
console.log(results.filter(({ receipt }) => receipt).length) //=> 30
//#endregion
