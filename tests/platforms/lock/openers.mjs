// The places from which the table opens a log. An opener has `call` for a command, and `end` if it can die.
import { fork } from 'node:child_process'
import { once } from 'node:events'
import { join } from 'node:path'
import { Worker } from 'node:worker_threads'
import { newCommands } from './commands.mjs'

export function inThisThread() {
  return opener(newCommands())
}

export function inThread() {
  const worker = new Worker(new URL('remote.mjs', import.meta.url))
  const ask = async (command) => {
    worker.postMessage(command)
    return (await once(worker, 'message'))[0]
  }
  return opener(ask, () => worker.terminate())
}

/** `project` is a folder with these programs and an installation of its own. */
export function inProcess(project = import.meta.dirname) {
  const child = fork(join(project, 'remote.mjs'))
  const exit = once(child, 'exit').then(() => [{ error: { message: 'The process has ended' } }])
  const ask = async (command) => {
    child.send(command)
    return (await Promise.race([once(child, 'message'), exit]))[0]
  }
  return opener(ask, () => child.kill('SIGKILL') && exit)
}

async function opener(ask, end) {
  const call = async (...command) => {
    const { result, error } = await ask(command)
    if (error !== undefined) throw Object.assign(new Error(error.message), error)
    return result
  }
  await call('ready')
  return { call, end }
}
