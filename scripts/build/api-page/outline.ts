// This file lists the sections of docs/reference/log-api.md in their order.

export const introduction = `# The API of the plain log

<!-- \`npm run generate\` writes this page from the comments in the source. Edit those instead. -->

This page has the signatures, options and defaults. [Events](../2-build/events.md) and [Cursors](../2-build/cursors.md) have examples, and
your editor and [TypeDoc](../1-start/installing.md#api-reference) also cover the optional parts.

Import \`openLog\` from \`goethe\`, and \`EventLog\` from \`goethe\` or \`goethe/core\`. A log in PostgreSQL and the client of a server have the same methods once they are open.
\`openLog\` also takes [\`shared\`](../4-deploy/sharing.md) and [\`bucket\`](../4-deploy/bucket.md).

You can call all methods concurrently. A wrong argument causes an \`ArgumentError\`, and any other failure a \`GoetheError\` with [a code](errors.md).`

/** The files with the declarations. If two of them export a name, the first one counts. */
export const sources = [
  'bundle/open-log.ts',
  'packages/store/src/open-log.ts',
  ...[
    'contract/api/api.ts',
    'contract/api/append-api.ts',
    'contract/api/consumer-api.ts',
    'contract/api/cursor-api.ts',
    'contract/api/interval.ts',
    'contract/api/log-event.ts',
    'contract/api/retry-api.ts',
    'contract/api/read-api.ts',
    'contract/api/shared-events.ts',
    'contract/api/topic-api.ts',
    'contract/api/preview-api.ts',
    'contract/clock.ts',
    'level/append/committer.ts',
    'level/event-log.ts',
    'level/log-events.ts',
    'level/options.ts',
  ].map((path) => `packages/core/src/${path}`),
]

/** Each method of these types gets a heading, such as `log.append`. */
export const variables: Record<string, string> = {
  ConsumerApi: 'worker',
  CursorApi: 'cursor',
  EventLogApi: 'log',
  RetryApi: 'log',
}

/** These members serve only the log's own code. */
export const omitted = [
  'EventLogOptions.retentionNow',
  'EventLogOptions.scheduleClock',
  'EventReader.mayBeTorn',
  'LogEvent.attributes',
]

/** An entry names a declaration, or one method of it. */
export const sections = {
  'Open and close': [
    'openLog',
    'EventLog.open',
    'EventLogApi.close',
    'EventLogOptions',
    'OpenLogOptions',
    'Interval',
    'Clock',
  ],
  Append: [
    'EventLogApi.append',
    'EventLogApi.appendAll',
    'Payload',
    'NewEvent',
    'AppendOptions',
    'AppendEntry',
    'AppendAllOptions',
    'AppendConditions',
    'IdempotencyOptions',
    'Expectation',
    'ConflictingEvents',
    'ProducerSequence',
    'Receipt',
    'Durability',
  ],
  'Read and seek': [
    'EventLogApi.read',
    'EventLogApi.seek',
    'ReadOptions',
    'SeekOptions',
    'EventReader',
    'DisposableReader',
    'LogEvent',
    'ReadTopics',
    'TopicSelector',
    'EventQuery',
    'EventQueryItem',
    'EventShape',
    'ConsistencyOptions',
    'Consistency',
  ],
  Positions: ['Position', 'PositionInput', 'CursorStart', 'TimeInput', 'TemporalTime', 'IdInput'],
  Cursors: [
    'EventLogApi.cursor',
    'CursorOptions',
    'CursorApi',
    'CursorReadOptions',
    'CursorPosition',
    'EventReference',
    'CommittedEvent',
    'EventLogApi.cursors',
    'CursorsOptions',
    'CursorDescription',
  ],
  Consumers: [
    'EventLogApi.consumer',
    'ConsumerOptions',
    'ConsumerApi',
    'EventHandler',
    'RunOptions',
    'IdleOptions',
    'CloseConsumerOptions',
    'Delivery',
    'NackOptions',
    'PostponeOptions',
    'RetryApi.retryNow',
    'RetryNowOptions',
  ],
  Topics: [
    'EventLogApi.topics',
    'EventLogApi.describe',
    'EventLogApi.histogram',
    'TopicsOptions',
    'TopicDescription',
    'EventPlace',
    'HistogramOptions',
    'BucketWidth',
    'HistogramBucket',
  ],
  'Remove events': [
    'EventLogApi.trim',
    'EventLogApi.setRetention',
    'EventLogApi.previewRemoval',
    'EventLogApi.deleteTopic',
    'TrimOptions',
    'DeleteTopicOptions',
    'DeleteTopicArgument',
    'TrimResult',
    'Removal',
    'RemovalPreview',
    'Retention',
  ],
  'Emitted events': ['SharedEventMap', 'LogEventMap', 'Commit'],
}
