import { openLog } from 'goethe'
import { serve } from 'goethe/server'

const log = await openLog('./my-log')
const server = await serve(log, { http: { port: 0 }, grpc: { port: 0 } }) // any free ports
await log.append('orders', 'Faust')

const answer = await fetch(`http://127.0.0.1:${server.addresses.http.port}/v1/topics`)
console.log(await answer.json()) //=> { topics: [ 'orders' ] }

await server.stop() // the log stays open
await log.close()
