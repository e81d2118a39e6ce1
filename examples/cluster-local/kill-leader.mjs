import { connect } from 'goethe/client'
import { hasEtcd } from './cluster.mjs'
import { findLosses } from './find-losses.mjs'
import { Producer, inFlight } from './producer.mjs'
import { Workers } from './workers.mjs'

const topic = 'numbers'

/**
 * Kills the leader while a producer appends and two consumers work, then checks that nothing was
 * lost. Resolves with one sentence for each fault, or with an empty array if all promises were
 * kept.
 *
 * @param {import('./cluster.mjs').LocalCluster} cluster
 * @param {(sentence: string) => void} say
 */
export async function killLeader(cluster, say) {
  // Each client gets all addresses, and finds the leader by itself.
  const logs = Array.from({ length: 3 }, () => connect(cluster.addresses))
  const [log, ...others] = /** @type {[import('goethe/client').Client]} */ (logs)
  try {
    const producer = new Producer(log, topic)
    const workers = new Workers(others, topic)
    say(`A producer appends numbers, ${inFlight} at a time. Two consumers share them.`)
    await producer.acknowledges(1000)

    const old = await cluster.leader()
    const before = producer.acknowledged.size
    const killed = performance.now()
    await cluster.kill(old)
    say(`${old} led. It was killed (SIGKILL) after ${before} acknowledged appends.`)
    // No other member takes over from a fixed leader.
    if (!hasEtcd) await restart(cluster, old, say)
    // The old leader may have acknowledged up to `inFlight` more appends whose answers were still
    // on their way. One append beyond them shows that the new leader works.
    await producer.acknowledges(before + inFlight + 1)
    const seconds = ((performance.now() - killed) / 1000).toFixed(1)
    say(`${await cluster.leader()} leads. Appends went on ${seconds} s later, and none has failed.`)
    await producer.acknowledges(before + 1000)

    if (hasEtcd) await restart(cluster, old, say)
    await producer.acknowledges(producer.acknowledged.size + 1000)
    await producer.stop()
    const { acknowledged } = producer
    say(`The producer has stopped: ${acknowledged.size} appends were acknowledged.`)
    await workers.handles(acknowledged.size)
    await workers.stop()
    say(
      `The consumers have handled all of them, ${workers.repeated} more than once, as may happen ` +
        'to what is under way when a leader dies.',
    )

    const losses = await findLosses(cluster.members, topic, acknowledged)
    say(
      losses.length === 0
        ? 'Nothing was lost: each acknowledged append is on all three members, once, and in one order.'
        : `That is wrong:\n  ${losses.join('\n  ')}`,
    )
    return losses
  } finally {
    await Promise.all(logs.map((one) => one.close()))
  }
}

/**
 * @param {import('./cluster.mjs').LocalCluster} cluster
 * @param {string} name
 * @param {(sentence: string) => void} say
 */
async function restart(cluster, name, say) {
  await cluster.run(name)
  await cluster.allInSync()
  say(`${name} was started again, and has caught up.`)
}
