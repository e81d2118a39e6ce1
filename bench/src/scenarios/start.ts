import { execFileSync } from 'node:child_process'
import { writeFileSync } from 'node:fs'
import { join, resolve } from 'node:path'
import { fileURLToPath, pathToFileURL } from 'node:url'
import { lapsInRound } from '../laps'
import type { Run, Sample, Scenario } from '../scenario'

const root = fileURLToPath(new URL('../..', import.meta.url))
const cpuTime = 'CPU ms beyond an empty script'

export const startScenario: Scenario = {
  name: 'start',
  title: 'a script that imports, opens, appends one event and closes',
  unit: 'scripts/s',
  extra: true,
  contestants: [
    { name: 'goethe', run: (run) => measure(run, withLog(root, 'index')) },
    { name: 'goethe/directory', run: (run) => measure(run, withLog(root, 'directory')) },
    {
      name: 'goethe, earlier',
      isEarlier: true,
      run: (run) => measure(run, withLog(run.earlier!, 'index')),
    },
    { name: 'classic-level', run: (run) => measure(run, withLevel()) },
    { name: 'better-sqlite3', run: (run) => measure(run, withSqlite()) },
  ],
  goals: [{ ours: 'goethe', theirs: 'goethe, earlier', metric: cpuTime, atMost: 1.2 }],
}

const urlOf = (...path: string[]): string => JSON.stringify(pathToFileURL(resolve(...path)))

const withLog = (checkout: string, entry: string): string => `
  import { openLog } from ${urlOf(checkout, `bundle/dist/${entry}.js`)}
  const log = await openLog('log')
  await log.append('orders', 'Faust')
  await log.close()`

const withLevel = (): string => `
  import { ClassicLevel } from ${urlOf(root, 'bench/node_modules/classic-level/index.js')}
  const db = new ClassicLevel('log')
  await db.put(String(Date.now()), 'Faust', { sync: true })
  await db.close()`

const withSqlite = (): string => `
  import Database from ${urlOf(root, 'bench/peers/node_modules/better-sqlite3/lib/index.js')}
  const db = new Database('log')
  db.exec('PRAGMA journal_mode = WAL; PRAGMA synchronous = FULL')
  db.exec("CREATE TABLE IF NOT EXISTS events (payload); INSERT INTO events VALUES ('Faust')")
  db.close()`

async function measure({ directory, pause }: Run, code: string): Promise<Sample[]> {
  const samples: Sample[] = []
  // The first run creates the store.
  runScript(directory, code)
  for (let lap = 0; lap < lapsInRound; lap++) {
    await pause()
    const [empty, script] = [runScript(directory, ''), runScript(directory, code)]
    samples.push({ rate: 1000 / script.tookMs, metrics: { [cpuTime]: script.cpuMs - empty.cpuMs } })
  }
  return samples
}

function runScript(cwd: string, code: string): { tookMs: number; cpuMs: number } {
  const report = "process.on('exit', () => console.log(JSON.stringify(process.cpuUsage())))"
  writeFileSync(join(cwd, 'script.mjs'), `${code}\n${report}`)
  const start = performance.now()
  // Variables such as NODE_EXTRA_CA_CERTS slow down each start.
  const output = execFileSync(process.execPath, ['script.mjs'], { cwd, env: {}, stdio: 'pipe' })
  const { user, system } = JSON.parse(String(output)) as NodeJS.CpuUsage
  return { tookMs: performance.now() - start, cpuMs: (user + system) / 1000 }
}
