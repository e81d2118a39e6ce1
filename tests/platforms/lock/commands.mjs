// These commands use a log that a thread or a process of the table has opened.
import { ClassicLevel } from 'classic-level'
import { EventLog, openLog } from 'goethe'

const ways = {
  plain: (directory) => openLog(directory),
  shared: (directory) => openLog(directory, { shared: true }),
  'classic-level': (directory) => EventLog.open(new ClassicLevel(directory)),
}

/** Returns a function that runs a command, and resolves with its result or its error. */
export function newCommands() {
  let log
  const commands = {
    ready: () => undefined,
    open: async (way, directory) => void (log = await ways[way](directory)),
    // The padding puts the event into a segment.
    append: async (text) => void (await log.append('orders', text.padEnd(2000))),
    read: async () => (await log.read('orders').toArray()).map((event) => event.text().trim()),
    close: () => log.close(),
    async verify() {
      for await (const step of log.verify())
        if (step.type === 'problem') throw new Error(step.message)
    },
  }
  return async ([name, ...values]) => {
    try {
      return { result: await commands[name](...values) }
    } catch ({ code, message }) {
      return { error: { code, message } }
    }
  }
}
