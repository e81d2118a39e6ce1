// @ts-nocheck
//#region
import { createHash, randomBytes } from 'node:crypto'
import http from 'node:http'
import { pipeline } from 'node:stream'
import { readConfig, startServer } from 'goethe'

//#endregion
const { PGUSER, PGHOST, PGPORT, PGDATABASE = 'postgres' } = process.env
const databaseUrl = `postgres://${PGUSER}@${PGHOST}:${PGPORT}/${PGDATABASE}`
const isAdmin = async ({ headers }) => headers.cookie === 'session=admin'

//#region
const token = randomBytes(32).toString('hex')
const sha256 = createHash('sha256').update(token).digest('hex')
const grants = [{ topics: '*', rights: ['read', 'append', 'consume', 'admin'] }]
const flags = {
  'postgres.url': databaseUrl,
  'auth.tokens': [{ name: 'console', sha256, grants }],
  'http.port': 0, // any free port of 127.0.0.1
  'grpc.port': 0,
  'log.level': 'error',
}
const goethe = await startServer(readConfig({ flags }))

// In Express, call app.use(showConsole) after your sessions, and before any body parser.
async function showConsole(request, response, next) {
  if (!request.url.startsWith('/queues/')) return next()
  if (!(await isAdmin(request))) return response.writeHead(403).end()
  const forwarded = http.request({
    ...goethe.addresses.http,
    method: request.method,
    path: request.url.slice('/queues'.length),
    headers: { ...request.headers, authorization: `Bearer ${token}` },
  })
  forwarded.on('response', (answer) => {
    response.writeHead(answer.statusCode, answer.headers).flushHeaders()
    pipeline(answer, response, () => {})
  })
  forwarded.on('error', () => response.destroy())
  response.on('close', () => forwarded.destroy())
  request.pipe(forwarded)
}
//#endregion

const app = http.createServer(
  (request, response) => void showConsole(request, response, () => response.writeHead(404).end()),
)
await new Promise((resolve) => app.listen(0, '127.0.0.1', resolve))

function statusOf(path, headers, { port = app.address().port, body } = {}) {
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
console.log(await statusOf('/v1/cursors', admin, goethe.addresses.http)) //=> 401
app.closeAllConnections()
app.close()
await goethe.stop()
