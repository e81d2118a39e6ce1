// `npm run pictures`: takes the pictures of the console in docs/pictures, from a server with the commits in
// examples/data. Run it after a change that a reader would see, and look at them. Arguments name the
// pictures to take, as in `npm run pictures -- workflow`.
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { setTimeout } from 'node:timers/promises'
import { fileURLToPath } from 'node:url'
import { type Client, type LogEvent, connect } from '@goethe/client'
import { type Run, type Step, workflows } from '@goethe/workflows'
import { chromium } from 'playwright-core'
import { decode } from '../../examples/data/columns.mjs'
import { startTemporaryPostgres } from '../../scripts/programs/temporary-postgres.ts'

const inRoot = (path: string) => fileURLToPath(new URL(`../../${path}`, import.meta.url))
const goethe = inRoot('bundle/dist/main.js')
const [grpcPort, httpPort] = ['24337', '24338']
const server = `goethe://127.0.0.1:${grpcPort}`

const pictures: {
  name: string
  place: string
  scheme?: 'dark'
  width?: number
  height?: number
  row?: number
}[] = [
  // First, because a worker soon stops counting as running.
  { name: 'projections', place: 'projections' },
  { name: 'topics', place: 'topics', height: 860 },
  { name: 'topic', place: 'topics/fastify%2Ffastify' },
  { name: 'topic-dark', place: 'topics/fastify%2Ffastify', scheme: 'dark' },
  {
    name: 'go-to',
    place: 'topics/fastify%2Ffastify?from=2020-01-01&to=2020-04-01&at=2020-02-14',
    height: 960,
  },
  { name: 'cursor', place: 'consumers/changelog?of=fastify%2Ffastify', height: 520 },
  { name: 'consumers', place: 'consumers' },
  { name: 'consumer', place: 'consumers/sender?of=webhooks' },
  {
    name: 'tenants',
    place: 'consumers/sender?of=webhooks&show=busiest',
    scheme: 'dark',
    height: 580,
  },
  { name: 'dead-letter', place: 'topics/videos-failed', height: 960, row: 0 },
  { name: 'event', place: 'topics/mails', height: 1100, row: 2 },
  { name: 'scheduled', place: 'scheduled' },
  { name: 'workflow', place: 'workflows/order-17', height: 950, row: 4 },
  { name: 'narrow', place: 'consumers/sender?of=webhooks', width: 400, height: 900 },
]
const ofDatabase = { name: 'database', place: 'database', height: 560 }

const folder = mkdtempSync(join(tmpdir(), 'goethe-pictures-'))
const ports = ['--grpc-port', grpcPort, '--http-port', httpPort]
try {
  if (pictures.some(isWanted)) {
    const place = ['--data', join(folder, 'log')]
    await importCommits(place)
    await serve(place, takeOfDirectory)
  }
  if (isWanted(ofDatabase)) {
    const database = await startTemporaryPostgres()
    await serve(['--postgres', database.address], () => take([ofDatabase])).finally(database.stop)
  }
} finally {
  rmSync(folder, { recursive: true })
}

function isWanted({ name }: { name: string }) {
  return process.argv.length === 2 || process.argv.includes(name)
}

async function serve(place: string[], use: () => Promise<void>) {
  const served = run(['serve', ...place, ...ports])
  const ended = once(served, 'exit')
  try {
    await new Promise((resolve) => {
      served.stdout.on('data', (lines) => String(lines).includes('is ready') && resolve(undefined))
    })
    await use()
  } finally {
    served.kill()
    await ended
  }
}

async function takeOfDirectory() {
  const log = connect(server)
  await fill(log)
  await startJobs(log)
  await startWebhooks(log)
  const running = log
    .consumer('mails', 'archive')
    .run(() => undefined)
    .catch(() => undefined)
  try {
    await take(pictures.filter(isWanted))
  } finally {
    await log.close()
  }
  await running
}

async function importCommits(place: string[]) {
  const file = join(folder, 'commits.ndjson')
  const lines = [...decode(readFileSync(inRoot('examples/data/commits.columns.br')))]
  writeFileSync(file, lines.join('\n'))
  const fields = ['--topic-field', 'source', '--time-field', 'time', '--type-field', 'type']
  const [code] = await once(run(['import', file, ...fields, ...place]), 'exit')
  if (code !== 0) throw new Error('The import of the commits has failed')
}

async function fill(log: Client) {
  await log.cursor('fastify/fastify', 'changelog').seek(new Date('2026-08-01'))
  await runWorkflow(log)
  for (let order = 1; order <= 30; order++) {
    const payload = JSON.stringify({ to: `customer-${order % 7}@example.com`, order })
    await log.append('mails', {
      type: 'OrderPaid',
      tags: [`order:${order}`, `customer:${order % 7}`],
      payload,
    })
    await setTimeout((order % 5) * 200)
  }
  await log.redact('mails', {
    match: { tags: ['order:29'] },
    reason: 'The customer asked',
    keepTags: [],
  })
  const nightly = { key: 'nightly', cron: '30 2 * * *', timeZone: 'Europe/Berlin' }
  await log.schedule('reports', { type: 'ReportDue' }, nightly)
  const reminder = { type: 'ReminderDue', tags: ['order:30'], data: { order: 30 } }
  await log.schedule('mails', reminder, { key: 'remind-30', delayMs: 7_200_000 })
  let count = 0
  const consumer = log.consumer('mails', 'mailer', { maxAttempts: 2, deadLetter: 'mails-failed' })
  for await (const { event, ack, nack } of consumer) {
    if (event.sequence % 11 === 0)
      await nack({ error: 'The mail server refused the address', delayMs: 0 })
    else if (event.sequence % 13 === 0)
      await nack({ error: 'The mailbox is full', delayMs: 3_600_000 })
    else await ack()
    if (++count === 32) break
  }
  for await (const { event, ack, nack } of log.consumer('mails', 'printer')) {
    await (event.sequence % 9 === 0 ? nack({ delayMs: 3_600_000 }) : ack())
    if (event.sequence === 30) break
  }
  const { id, sequence, topic } = (await log.seek('mails', 22)) as LogEvent
  const message = 'error: duplicate key value violates unique constraint "invoices_pkey"'
  const error = { message, attempts: 7, event: { topic, id, sequence } }
  await log.reportProjection('mails', 'invoices', {
    version: 2,
    lastId: id - 1n,
    state: 'retrying',
    error,
  })
  const down = { message: 'Error: connect ECONNREFUSED 127.0.0.1:5432', attempts: 1 }
  await log.reportProjection(['mails', 'mails-failed'], 'mail-stats', {
    version: 1,
    lastId: id,
    state: 'failed',
    error: down,
  })
  const { lastId } = await log.status()
  for (const name of ['authors', 'search']) {
    const instance = { id: '1', isRunning: name === 'authors' }
    await log.reportProjection('*', name, { version: 1, lastId, state: 'ok', instance })
  }
}

/** Starts workers with a shared limit, which run until the client closes. */
async function startJobs(log: Client) {
  await log.pauseConsumer('mails', 'printer')
  const limit = { name: 'captions', concurrency: 4, count: 100, perMs: 60_000 }
  const retries = { maxAttempts: 3, deadLetter: 'videos-failed', retryDelayMs: 0 }
  const captionFrames = ['readTrack (/app/audio.js:41:11)', 'async caption (/app/workers.js:72:19)']
  for (const [priority, plan] of ['free', 'paid'].entries()) {
    const events = Array.from({ length: plan === 'free' ? 40 : 12 }, (_, at) => {
      const video = 100 * (priority + 1) + at
      const url = `https://storage.example.com/eu-central/uploads/transcoded/1080p/${video}.mp4`
      return { type: 'Transcoded', tags: [`video:${video}`], data: { url, language: 'de' } }
    })
    await log.append(`videos-${plan}`, events)
    log
      .consumer(`videos-${plan}`, 'captioner', { limit, priority, ...retries })
      .run(
        async ({ sequence }, { nack, signal }) => {
          if (plan === 'free' || sequence > 3) await once(signal, 'abort')
          else if (sequence === 3) await nack({ error: 'The API answered 503', delayMs: 600_000 })
          else throw errorAt('The video has no sound', captionFrames)
        },
        { concurrency: 1 + priority, onError: () => undefined },
      )
      .catch(() => undefined)
  }
}

/** Starts a worker with a limit for each tenant, of which one has most of the jobs. */
async function startWebhooks(log: Client) {
  const tenants = [
    'acme',
    'initech',
    'acme',
    'globex',
    'acme',
    'umbrella',
    'acme',
    'globex',
    'acme',
  ]
  const events = Array.from({ length: 240 }, (_, at) => {
    const tenant = at > 60 && at % 2 === 0 ? 'acme' : tenants[at % tenants.length]
    const data = { url: `https://${tenant}.example.com/hooks`, invoice: 4100 + at }
    return { type: 'InvoicePaid', tags: [`tenant:${tenant}`], data }
  })
  await log.append('webhooks', events)
  const limitEach = { by: 'tenant', concurrency: 2, count: 600, perMs: 60_000 }
  log
    .consumer('webhooks', 'sender', {
      limitEach,
      maxAttempts: 5,
      deadLetter: 'webhooks-failed',
      retryDelayMs: 0,
    })
    .run(
      async ({ sequence, tags }, { nack, postpone, signal }) => {
        if (sequence > 40) await once(signal, 'abort')
        else if (tags.includes('tenant:initech'))
          await nack({
            error: errorAt('The certificate has expired', ['post (/app/hooks.js:18:9)']),
            permanent: true,
          })
        else if (sequence === 4)
          await nack({ error: 'The endpoint answered 503', delayMs: 600_000 })
        else if (sequence % 13 === 0) await postpone({ delayMs: 3_600_000 })
      },
      { concurrency: 8, onError: () => undefined },
    )
    .catch(() => undefined)
}

/** Executes a run with parallel operations, a wait and a step that fails twice. */
async function runWorkflow(log: Client) {
  const tags = ['order:17']
  const invoice = (run: Run) => run.step('render', () => setTimeout(1500, 'invoice-17.pdf'))
  async function print({ attempt }: Step) {
    await setTimeout(600)
    if (attempt < 3) throw errorAt('The printer has no paper', ['print (/app/printer.js:23:11)'])
    return { ticket: 'T-4711' }
  }
  const flows = workflows(
    log,
    {
      invoice,
      async fulfil(run) {
        await run.step('price', () => setTimeout(700, 49))
        await run.append('hold', 'seats', { type: 'Held', tags })
        await run.waitFor('paid', { types: ['Paid'], tags }, { timeoutMs: 900_000 })
        const [ticket, file] = await Promise.all([
          run.step('ticket', print),
          run.child('invoice', invoice),
        ])
        await run.step('mail', () => setTimeout(500))
        return { ...ticket, file }
      },
    },
    { watch: ['payments'] },
  )
  const worker = await flows.work()
  await flows.start('fulfil', 'order-17', { order: 17, seat: '12A' }, { tags: ['customer:4'] })
  await log.schedule('payments', { type: 'Paid', tags }, { key: 'pay', delayMs: 4000 })
  await flows.result('order-17')
  await worker.close()
}

/** A real stack would show the paths of this machine. */
function errorAt(message: string, frames: string[]) {
  const error = new Error(message)
  error.stack = [String(error), ...frames].join('\n    at ')
  return error
}

async function take(wanted: typeof pictures) {
  const browser = await chromium.launch({
    executablePath: '/usr/bin/chromium',
    chromiumSandbox: false,
    args: ['--disable-quic', '--disable-background-networking', '--disable-component-update'],
  })
  mkdirSync(inRoot('docs/pictures'), { recursive: true })
  for (const { name, place, scheme = 'light', width = 1100, height = 720, row } of wanted) {
    const viewport = { width, height }
    const page = await browser.newPage({ colorScheme: scheme, timezoneId: 'UTC', viewport })
    await page.goto(`http://127.0.0.1:${httpPort}/#/${place}`)
    await page.locator('main table').first().waitFor()
    // Until the rows have their content, and the charts are drawn.
    if (name === 'topics') {
      await page.locator('.attention li').nth(5).waitFor({ timeout: 120_000 })
      await page.locator('.topics tbody tr').nth(12).locator('.spark').waitFor({ timeout: 120_000 })
    }
    if (place.startsWith('topics/')) await page.locator('main:has(.events) .chart').waitFor()
    await page.waitForTimeout(3000)
    if (row !== undefined) await page.locator('.opens [aria-expanded]').nth(row).click()
    await page.evaluate(() => scrollTo(0, 0))
    await page.screenshot({ path: inRoot(`docs/pictures/${name}.png`) })
    await page.close()
  }
  await browser.close()
}

function run(args: string[]) {
  return spawn(process.execPath, [goethe, ...args], { stdio: ['ignore', 'pipe', 'inherit'] })
}
