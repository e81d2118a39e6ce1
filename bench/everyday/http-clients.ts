/** The clients of a web service, in a process of their own. They cost little, so that the service sets the pace. */
import { once } from 'node:events'
import { type Socket, connect } from 'node:net'

export interface Requests {
  port: number
  method: 'GET' | 'POST'
  clients: number
  orders: number[]
}

const sockets: Socket[] = []

process.on('message', (requests: Requests) => {
  void send(requests).then((p99Ms) => process.send!(p99Ms))
})
process.on('disconnect', () => process.exit())
process.send!('ready')

/** Resolves with the time within which 99 % of the answers came. */
async function send({ port, method, clients, orders }: Requests): Promise<number> {
  while (sockets.length < clients) sockets.push(connect({ port, host: '127.0.0.1', noDelay: true }))
  const times: number[] = []
  await Promise.all(
    sockets.map(async (socket) => {
      for (let order = orders.pop(); order !== undefined; order = orders.pop()) {
        const sentMs = performance.now()
        socket.write(`${method} /${order} HTTP/1.1\r\nhost: shop\r\ncontent-length: 0\r\n\r\n`)
        const answer = String((await once(socket, 'data'))[0])
        if (!answer.startsWith('HTTP/1.1 200')) throw new Error(`Wrong answer: ${answer}`)
        times.push(performance.now() - sentMs)
      }
    }),
  )
  return times.sort((one, other) => one - other)[Math.floor(0.99 * times.length)]!
}
