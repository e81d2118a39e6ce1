/**
 * Tells whether two parts of the store name the same records, though each has them in an order of its
 * own. It compares their number and the sum of their hashes, so it needs no memory for them. Once in
 * 2^32, different records have the same sum.
 */
export class RecordSum {
  count = 0
  #sum = 0

  /** The record counts `times` times, which may be negative. */
  add(topic: string, id: bigint, sequence = 0, times = 1): void {
    let hash = 0x811c9dc5
    for (let at = 0; at < topic.length; at++) hash = mixed(hash, topic.charCodeAt(at))
    hash = mixed(hash, Number(BigInt.asUintN(32, id)))
    hash = mixed(hash, Number(BigInt.asUintN(32, id >> 32n)))
    hash = mixed(hash, sequence % 2 ** 32)
    this.count += times
    this.#sum = (this.#sum + Math.imul(hash, times)) >>> 0
  }

  equals(other: RecordSum): boolean {
    return this.count === other.count && this.#sum === other.#sum
  }
}

/** A step of MurmurHash3, with all bits mixed at its end. */
function mixed(hash: number, value: number): number {
  let mix = Math.imul(hash ^ value, 0xcc9e2d51)
  mix = Math.imul(mix ^ (mix >>> 15), 0x85ebca6b)
  return (mix ^ (mix >>> 13)) >>> 0
}
