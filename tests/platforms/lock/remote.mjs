// An opener in a thread or a process of its own.
import { isMainThread, parentPort } from 'node:worker_threads'
import { newCommands } from './commands.mjs'

const run = newCommands()
if (isMainThread) {
  process.on('message', (command) => void run(command).then((answer) => process.send(answer)))
  process.on('disconnect', () => process.exit())
} else
  parentPort.on(
    'message',
    (command) => void run(command).then((answer) => parentPort.postMessage(answer)),
  )
