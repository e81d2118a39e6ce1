// @ts-nocheck: plain JavaScript, which knows no types of events
//#region
import { openLog } from 'goethe'
import { decide } from 'goethe/core'

const log = await openLog('./my-log')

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
await log.close()
//#endregion
