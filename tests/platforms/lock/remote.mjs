// An opener in a thread or a process of its own.
import { isMainThread, parentPort } from 'node:worker_threads'
import { newCommands } from './commands.mjs'

const run = newCommands()
if (isMainThread) {
  process.on('message', async (command) => process.send(await run(command)))
  process.on('disconnect', () => process.exit())
} else parentPort.on('message', async (command) => parentPort.postMessage(await run(command)))
