/** One process of a service. Its arguments are the name of the library and the address of the database. */
import { crash } from '../queues/job-queue'
import { services } from './services'

export type Request = { sendTo: string } | 'report'

export interface Report {
  jobs: number
  cpuMs: number
}

process.on('disconnect', () => process.exit())

let jobs = 0
const kind = services.find(({ name }) => name === process.argv[2])!
const send = await kind.start(process.argv[3]!, async () => void jobs++)

process.on('message', (request: Request) => {
  if (request === 'report') {
    const { user, system } = process.cpuUsage()
    process.send!({ jobs, cpuMs: (user + system) / 1000 } satisfies Report)
  } else {
    send(request.sendTo, { text: 'x'.repeat(150) }).catch(crash)
  }
})
process.send!('ready')
