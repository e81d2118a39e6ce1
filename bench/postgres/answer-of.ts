import type { ChildProcess } from 'node:child_process'

/** Resolves with the next message of a process, and rejects if the process ends before. */
export function answerOf<Answer>(child: ChildProcess): Promise<Answer> {
  return new Promise((resolve, reject) => {
    const fail = (): void => reject(new Error('A process with clients has failed'))
    child.once('exit', fail).once('message', (answer) => {
      child.off('exit', fail)
      resolve(answer as Answer)
    })
  })
}
