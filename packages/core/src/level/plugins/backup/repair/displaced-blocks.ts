/**
 * A log that lost events without notice has given their sequences to later ones. If a repair finds the earlier events,
 * they are *displaced*: both cannot be in one topic. They keep their ids and sequences too, in a new topic
 * `TOPIC.recovered-N`. Each `BlockChain` writes one such topic, from its end to its start.
 */
import type { Block } from '../../../../contract/format/block.js'
import { bytesOfText } from '../../../../contract/text/utf8.js'
import { BlockChain, type Gap } from './block-chain.js'
import type { Rebuild } from './rebuild.js'
import type { Survey } from './survey.js'

/** Leaves room for the suffix in the name of a topic. */
const stemBytesMax = 230

export class DisplacedBlocks {
  readonly #rebuild: Rebuild
  readonly #survey: Survey
  readonly #topic: string
  readonly #chains: BlockChain[] = []
  #hasLost = false

  constructor(rebuild: Rebuild, survey: Survey, topic: string) {
    this.#rebuild = rebuild
    this.#survey = survey
    this.#topic = topic
  }

  async prepend(block: Block): Promise<void> {
    if (this.#chains.at(-1)?.fits(block) !== true) {
      this.#chains.push(new BlockChain(this.#rebuild, this.#survey, await this.#newName()))
    }
    await this.#chains.at(-1)!.prepend(block)
  }

  /** Notes a block that the log had lost, and that is no longer intact. It may leave no gap. */
  noteLost(): void {
    if (this.#hasLost) return
    this.#hasLost = true
    const message = 'The topic has lost events earlier, and may have used their sequences again'
    this.#rebuild.report.unknown.push({ topic: this.#topic, message })
  }

  /** Writes the records of the new topics, and resolves with their gaps. */
  async end(): Promise<Gap[]> {
    for (const chain of this.#chains) {
      const { firstId, firstSequence } = chain.first!
      const id = firstSequence === 1 ? 0n : firstId - 1n
      const trimmed = { id, sequence: firstSequence - 1, bytes: 0 }
      await chain.end({ createdId: id || firstId, retention: null, trimmed })
      this.#rebuild.report.changes.push({
        topic: this.#topic,
        message:
          `The topic had lost the events ${firstSequence} to ${chain.last!.sequence}, and has used ` +
          `sequences again. These events are now in the topic '${chain.topic}'`,
      })
    }
    return this.#chains.flatMap(({ gaps }) => gaps)
  }

  async #newName(): Promise<string> {
    const stem = Array.from(this.#topic)
    while (bytesOfText(stem.join('')).length > stemBytesMax) stem.pop()
    for (let number = 1; ; number++) {
      const name = `${stem.join('')}.recovered-${number}`
      if (await this.#survey.reserveTopic(name)) return name
    }
  }
}
