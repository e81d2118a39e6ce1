// @ts-nocheck
import http from 'node:http'
import { openPostgresLog } from 'goethe/postgres'
//#region
import { createHandler } from 'goethe/server'

//#endregion
const log = await openPostgresLog(process.env.DATABASE_URL)
const isAdmin = async ({ headers }) => headers.cookie === 'session=admin'

//#region
const showConsole = await createHandler(log, { basePath: '/queues', authorize: isAdmin })
// In Express, call app.use(showConsole) after your sessions.
//#endregion

const app = http.createServer((request, response) =>
  showConsole(request, response, () => response.writeHead(404).end()),
)
await new Promise((resolve) => app.listen(0, '127.0.0.1', resolve))

function statusOf(path, headers, { body } = {}) {
  const { port } = app.address()
  const options = { host: '127.0.0.1', port, path, headers, method: body ? 'POST' : 'GET' }
  return new Promise((resolve) =>
    http.request(options, (answer) => resolve(answer.resume().statusCode)).end(body),
  )
}
const admin = { host: 'shop.example', cookie: 'session=admin', 'content-type': 'text/plain' }
const appendFrom = (origin) =>
  statusOf('/queues/v1/topics/mails/events', { origin, ...admin }, { body: 'job' })
console.log(await statusOf('/queues/', admin)) //=> 200
console.log(await appendFrom('https://shop.example')) //=> 200
console.log(await appendFrom('https://other.example')) //=> 403
console.log(await statusOf('/queues/v1/cursors', {})) //=> 403
await showConsole.close()
app.close()
await log.close()
