/** One process of a service. Its arguments are the name of the library, the address of the database, and perhaps an earlier checkout. */
import { crash } from '../queues/job-queue'
import { services } from './services'

export type Request = { sendTo: string[] } | 'report'

export interface Report {
  jobs: number
  cpuMs: number
  /** For each job since the last report: the time from the call that sent it to the start of its handler. */
  waitsMs: number[]
}

process.on('disconnect', () => process.exit())

/** All processes of a machine share this clock. */
const nowMs = (): number => Number(process.hrtime.bigint()) / 1e6

let jobs = 0
const waitsMs: number[] = []

async function handle(data: unknown): Promise<void> {
  jobs++
  waitsMs.push(nowMs() - (data as { sentAtMs: number }).sentAtMs)
}

const kind = services.find(({ name }) => name === process.argv[2])!
const send = await kind.start(process.argv[3]!, handle, process.argv[4])

process.on('message', (request: Request) => {
  if (request === 'report') {
    const { user, system } = process.cpuUsage()
    process.send!({
      jobs,
      cpuMs: (user + system) / 1000,
      waitsMs: waitsMs.splice(0),
    } satisfies Report)
  } else {
    for (const queue of request.sendTo)
      send(queue, { text: 'x'.repeat(150), sentAtMs: nowMs() }).catch(crash)
  }
})
process.send!('ready')
