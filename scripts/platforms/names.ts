// The owner chooses the name on npm. Users install the package under that name, or under the alias `goethe`.
import { join } from 'node:path'
import { entries } from '../../bundle/entries.mjs'
import { runReadme } from '../checks/readme.ts'
import { repack } from '../release/repack.ts'
import { install, packedIn } from '../smoke/project.ts'
import { run, runTool } from '../support/run.ts'
import { emptyProject, writeFiles } from './project.ts'

const published = '@example/event-log'
const peers = ['pg', '@opentelemetry/api', '@event-driven-io/emmett', '@types/node@26']

/** Uses each entry point, the types, the server and the command under both names. */
export async function checkOtherName(folder: string) {
  const { filename } = await repack(packedIn(folder), { name: published })
  for (const name of [published, 'goethe']) {
    const cwd = emptyProject(folder, name === published ? 'other-name' : 'alias')
    await install(cwd, [name === published ? filename : `goethe@file:${filename}`, ...peers])
    writeFiles(cwd, { 'program.ts': programFor(name) })
    const options = '--strict --declaration --skipLibCheck --target es2022 --module nodenext'
    await runTool('typescript/bin/tsc', [...options.split(' '), 'program.ts'], { cwd })
    await run(process.execPath, ['program.js'], { cwd })
    const command = join(cwd, 'node_modules/.bin/goethe')
    const printed = await run(command, ['read', 'orders', '--payloads', '--data', 'log'], { cwd })
    if (printed !== 'Faust\n') throw new Error(`goethe read prints: ${printed}`)
    if (name === 'goethe') await runReadme(cwd)
  }
  return ''
}

function programFor(name: string) {
  const others = Object.keys(entries).filter((entry) => entry !== 'index')
  return `
    ${others.map((entry) => `import '${name}/${entry}'`).join('\n')}
    import { connect, openLog } from '${name}'
    import { serve } from '${name}/server'

    const log = await openLog('log')
    const server = await serve(log, { http: { port: 0 }, grpc: { port: 0 } })
    const client = await connect('goethe://127.0.0.1:' + server.addresses.grpc!.port)
    await client.append('orders', 'Faust')
    export const orders = (await client.read('orders').toArray()).map((event) => event.toObject())
    await client.close()
    await server.stop()
    await log.close()`
}
