/** The process that owns a shared directory. It opens its port to tell that it is ready. */
import { createServer } from 'node:net'
import { openShared } from './shared-directory'

const [directory, port] = process.argv.slice(2)
const log = await openShared(directory!)
const ready = createServer((socket) => socket.destroy()).listen(Number(port), '127.0.0.1')
process.once('SIGTERM', () => void log.close().then(() => ready.close()))
