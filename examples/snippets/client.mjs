//#region
import { connect } from 'goethe/client'

const log = connect(process.env.GOETHE_SERVER ?? 'goethe://127.0.0.1:1337')
log.on('disconnect', ({ error }) => console.error('gone, calls wait:', error.message))
log.on('reconnect', ({ address }) => console.error('back at', address))

const receipt = await log.append('orders', '{"item":"Faust"}')
console.log(receipt.durability, receipt.repeated) //=> fsync false

// Read from the newest event on. The read resumes by itself after a lost connection.
for await (const event of log.read('orders', { from: receipt.lastId, follow: true })) {
  console.log(event.json()) //=> { item: 'Faust' }
  break
}

await log.close()
//#endregion
