/** The server's metrics for Prometheus. Each server has its own registry. */
import { type Commit, type LogStatus } from '@goethe/core'
import { Counter, Gauge, Histogram, Registry, collectDefaultMetrics } from 'prom-client'

export type Protocol = 'grpc' | 'http'

/** Values that are read when the metrics are requested. */
interface MetricsSources {
  /** Returns undefined while there is no log. */
  status(): LogStatus | undefined
  writable(): boolean
  /** Returns undefined without a bucket. */
  isBucketFailing?(): boolean | undefined
  isReplica?: boolean
  inFlightBytes(): number
}

/** From a write to the disk's cache up to a failing disk, in seconds. */
const durationBuckets = [
  0.0005, 0.001, 0.0025, 0.005, 0.01, 0.025, 0.05, 0.1, 0.25, 0.5, 1, 2.5, 10,
]

/** A request that has ended, with its error code or 'OK'. */
interface EndedRequest {
  readonly protocol: Protocol
  readonly method: string
  readonly code: string
  readonly durationMs: number
}

/**
 * Requests and commits are added to the metrics in batches of this size, or at a scrape. That costs less than one at a
 * time, and few responses wait for it.
 */
const uncountedMax = 256

let ofProcess: Registry | undefined

/** All servers of a process share these metrics, because nothing can stop their timer and observer. */
function processMetrics(): Registry {
  if (ofProcess === undefined) {
    ofProcess = new Registry()
    collectDefaultMetrics({ register: ofProcess })
  }
  return ofProcess
}

export class Metrics {
  readonly registry = Registry.merge([processMetrics()])
  readonly #requests: Counter<'protocol' | 'method' | 'code'>
  readonly #durations: Histogram<'protocol' | 'method'>
  readonly #streams: Gauge<'protocol' | 'method'>
  readonly #tails: Gauge<'protocol'>
  readonly #connections: Gauge<'protocol'>
  readonly #refusedConnections: Counter<'protocol'>
  readonly #readEvents: Counter<'protocol'>
  readonly #readBytes: Counter<'protocol'>
  readonly #commits: Histogram
  readonly #appendedEvents: Counter
  readonly #appendedBytes: Counter
  readonly #uncounted: Commit[] = []
  readonly #uncountedRequests: EndedRequest[] = []
  /** Counters with labels are too slow for each short read. */
  readonly #uncountedReads = new Map<Protocol, { events: number; bytes: number }>()

  constructor() {
    const registers = [this.registry]
    const named = <Label extends string>(
      name: string,
      help: string,
      labelNames: readonly Label[] = [],
    ) => ({ name: `goethe_${name}`, help, labelNames: [...labelNames], registers })
    const call = ['protocol', 'method'] as const
    const countRequests = (): void => this.#countRequests()
    this.#requests = new Counter({
      collect: countRequests,
      ...named('requests_total', 'Requests that ended, by their error code or OK.', [
        ...call,
        'code',
      ]),
    })
    this.#durations = new Histogram({
      collect: countRequests,
      ...named(
        'request_duration_seconds',
        'Time from a request to its response, without streams.',
        call,
      ),
      buckets: durationBuckets,
    })
    this.#streams = new Gauge(named('streams', 'Open streams.', call))
    this.#tails = new Gauge(named('tails', 'Readers that wait for new events.', ['protocol']))
    this.#connections = new Gauge(named('connections', 'Connections.', ['protocol']))
    this.#refusedConnections = new Counter(
      named('refused_connections_total', 'Connections above limits.connectionsMax.', ['protocol']),
    )
    const countReads = (): void => this.#countReads()
    this.#readEvents = new Counter({
      collect: countReads,
      ...named('read_events_total', 'Events sent.', ['protocol']),
    })
    this.#readBytes = new Counter({
      collect: countReads,
      ...named('read_bytes_total', 'Bytes of payload sent.', ['protocol']),
    })
    const collect = (): void => this.#countCommits()
    this.#commits = new Histogram({
      collect,
      ...named(
        'commit_duration_seconds',
        'Time of a commit, up to the acknowledgement of the disk.',
      ),
      buckets: durationBuckets,
    })
    this.#appendedEvents = new Counter({
      ...named('appended_events_total', 'Events appended.'),
      collect,
    })
    this.#appendedBytes = new Counter({
      ...named('appended_bytes_total', 'Bytes of payload appended.'),
      collect,
    })
  }

  /** Counts a request. Call the returned function with its error code, or 'OK', when it ends. */
  request(protocol: Protocol, method: string): (code: string) => void {
    const beganMs = performance.now()
    return (code) => {
      const request = { protocol, method, code, durationMs: performance.now() - beganMs }
      if (this.#uncountedRequests.push(request) >= uncountedMax) this.#countRequests()
    }
  }

  #countRequests(): void {
    for (const { protocol, method, code, durationMs } of this.#uncountedRequests.splice(0)) {
      this.#durations.observe({ protocol, method }, durationMs / 1000)
      this.#requests.inc({ protocol, method, code })
    }
  }

  /**
   * Counts a stream, which has no duration in the metrics. Call the returned function with its
   * error code, or 'OK', when it ends.
   */
  stream(protocol: Protocol, method: string): (code: string) => void {
    this.#streams.inc({ protocol, method })
    return (code) => {
      this.#streams.dec({ protocol, method })
      this.#requests.inc({ protocol, method, code })
    }
  }

  /** Counts a reader that waits for new events, until the returned function is called. */
  tail(protocol: Protocol): () => void {
    this.#tails.inc({ protocol })
    return () => {
      this.#tails.dec({ protocol })
    }
  }

  /** Counts a connection, until the returned function is called. */
  connection(protocol: Protocol): () => void {
    this.#connections.inc({ protocol })
    return () => {
      this.#connections.dec({ protocol })
    }
  }

  /** Counts a connection that was closed because there were too many. */
  refusedConnection(protocol: Protocol): void {
    this.#refusedConnections.inc({ protocol })
  }

  /** Counts events that were sent to a client. */
  read(protocol: Protocol, events: number, bytes: number): void {
    const sums = this.#uncountedReads.get(protocol)
    if (sums === undefined) this.#uncountedReads.set(protocol, { events, bytes })
    else {
      sums.events += events
      sums.bytes += bytes
    }
  }

  #countReads(): void {
    for (const [protocol, { events, bytes }] of this.#uncountedReads) {
      this.#readEvents.inc({ protocol }, events)
      this.#readBytes.inc({ protocol }, bytes)
    }
    this.#uncountedReads.clear()
  }

  commit(commit: Commit): void {
    if (this.#uncounted.push(commit) >= uncountedMax) this.#countCommits()
  }

  #countCommits(): void {
    for (const { events, bytes, durationMs } of this.#uncounted.splice(0)) {
      this.#commits.observe(durationMs / 1000)
      this.#appendedEvents.inc(events)
      this.#appendedBytes.inc(bytes)
    }
  }

  /** Adds a gauge whose value is read when it is requested. A store adds its own gauges so. */
  gauge(name: string, help: string, value: () => number | undefined): void {
    new Gauge({
      name: `goethe_${name}`,
      help,
      registers: [this.registry],
      collect() {
        this.set(value() ?? Number.NaN)
      },
    })
  }

  /** Adds the metrics whose values are read when they are requested. */
  observe(sources: MetricsSources): void {
    const gauge = this.gauge.bind(this)
    const status = (): LogStatus | undefined => sources.status()
    gauge('log_writable', '1 while the log accepts appends.', () => (sources.writable() ? 1 : 0))
    gauge('log_last_id_seconds', 'The time of the last id, in UNIX seconds.', () => {
      const current = status()
      return current && Number(current.lastId / 1_000_000n) / 1000
    })
    gauge(
      'log_queued_bytes',
      'Bytes of appends that wait for the disk.',
      () => status()?.queuedBytes,
    )
    gauge('log_waiting_appends', 'Appends that wait for room in the queue.', () => {
      return status()?.waitingAppends
    })
    gauge('log_recent_bytes', 'Bytes of recent commits kept for live readers.', () => {
      return status()?.recentBytes
    })
    gauge('log_store_reads', 'Reads from the store since the log was opened.', () => {
      return status()?.storeReads
    })
    gauge('log_segment_bytes', 'Bytes of the files with large values.', () => {
      return status()?.segments?.bytes
    })
    gauge('log_segment_used_bytes', 'Bytes of the large values that are in use.', () => {
      return status()?.segments?.usedBytes
    })
    gauge(
      'log_segment_reclaimed_bytes',
      'Bytes of the files freed since the store was opened.',
      () => {
        return status()?.segments?.reclaimedBytes
      },
    )
    gauge('log_damaged_segments', 'Damaged files, whose space is not freed.', () => {
      return status()?.segments?.damaged
    })
    gauge('log_index_complete', '0 while the store has yet to build its index of events.', () => {
      const current = status()
      return current && Number(current.indexBuildBlocks === undefined)
    })
    gauge('log_index_build_blocks', 'Blocks that a running build of the index has read.', () => {
      const current = status()
      return current && (current.indexBuildBlocks ?? 0)
    })
    gauge('log_clock_behind_seconds', 'How far the clock is behind the last id.', () => {
      const current = status()
      return current && current.clockBehindMs / 1000
    })
    gauge(
      'log_retention_held_seconds',
      'How far the clock jumped ahead, while retention by age ignores the jump; otherwise 0.',
      () => {
        const current = status()
        return current && current.retentionHeldMs / 1000
      },
    )
    gauge(
      'log_pending_erasures',
      'Steps of redactions and deletions whose old bytes may still be in the files.',
      () => status()?.pendingErasures,
    )
    gauge('log_scheduled_overdue_seconds', 'How long the next scheduled event is overdue.', () => {
      const current = status()
      return current && current.scheduledOverdueMs / 1000
    })
    gauge('bucket_replica', '1 if the server follows a bucket, and so never takes writes.', () =>
      Number(sources.isReplica === true),
    )
    gauge(
      'bucket_failing',
      '1 while requests to the bucket fail, the log cannot be opened with it, or the leader has no bucket or is cut off.',
      () => {
        const isFailing = sources.isBucketFailing?.()
        return isFailing === undefined ? undefined : Number(isFailing)
      },
    )
    gauge(
      'bucket_behind_seconds',
      'Age of the oldest write that the bucket lacks. For a replica, the time since it had all.',
      () => {
        const bucket = status()?.bucket
        return bucket && bucket.behindMs / 1000
      },
    )
    gauge(
      'bucket_behind_bytes',
      'Bytes of the writes that the bucket lacks. A cluster estimates them, to about 1 MiB.',
      () => status()?.bucket?.behindBytes,
    )
    gauge(
      'bucket_restorable_from_seconds',
      'The earliest time of a restore, in UNIX seconds; 0 until the bucket has a complete copy.',
      () => {
        const bucket = status()?.bucket
        return bucket && (bucket.restorableFrom?.getTime() ?? 0) / 1000
      },
    )
    gauge('in_flight_bytes', 'Bytes of appends that were received but not answered.', () => {
      return sources.inFlightBytes()
    })
  }
}
