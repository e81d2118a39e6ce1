// The processes that the tour starts.
import assert from 'node:assert/strict'
import { spawn } from 'node:child_process'
import { EventEmitter, once } from 'node:events'
import { writeFileSync } from 'node:fs'

const started = []

export function start(...words) {
  return new Child(spawn(process.execPath, words))
}

export function inShell(line) {
  return new Child(spawn(line, { shell: true }))
}

export function program(code, ...words) {
  const file = `program-${started.length}.mjs`
  writeFileSync(file, code)
  return start(file, ...words)
}

/** Waits for the end of a process, which must succeed. */
export async function outputOf(child) {
  const [code] = await child.ended
  assert.equal(code, 0, child.text)
  return child.text
}

export function killAll() {
  for (const child of started) void child.crash()
}

class Child extends EventEmitter {
  /** All that the process has printed. */
  text = ''
  #process

  constructor(spawned) {
    super()
    this.#process = spawned
    this.ended = once(spawned, 'close')
    for (const stream of [spawned.stdout, spawned.stderr]) {
      stream.setEncoding('utf8').on('data', (part) => {
        this.text += part
        this.emit('text')
      })
    }
    started.push(this)
  }

  /** Waits until the output matches, and resolves with the match. */
  async says(pattern) {
    while (!pattern.test(this.text)) {
      await Promise.race([once(this, 'text'), this.ended.then(() => assert.fail(this.text))])
    }
    return pattern.exec(this.text)[0]
  }

  crash() {
    this.#process.kill('SIGKILL')
    return this.ended
  }
}
