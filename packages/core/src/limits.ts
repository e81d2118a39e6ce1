/**
 * Maximum size of a block, unless a single event is larger; the format allows 1 MiB. Smaller blocks
 * cost appends more keys, larger blocks slow down a seek, which reads and verifies a whole block:
 * at 16 KiB, appends in batches of 1,000 are a fifth slower; at 1 MiB, a seek into large batches
 * takes several times as long.
 */
export const blockBytesMax = 128 * 1024

/** The same for a block with types or tags: a query reads a whole block for each event that it finds. */
export const labelledBlockBytesMax = 20 * 1024

/** Largest event accepted by default. */
export const eventBytesMaxDefault = 16 * 1024 * 1024

/** Upper limit for `eventBytesMax`: a block must fit into one protobuf message of any language. */
export const eventBytesMaxLimit = 1024 * 1024 * 1024

/** Events of one append. Each takes some hundred bytes until it is written, however small it is. */
export const appendEventsMax = 5_000_000

/** Items of a query, and their types and tags together: each is compared with blocks and events. */
export const queryItemsMax = 10_000
export const queryTermsMax = 50_000

/** Up to so many types and tags, comparing each with an event is faster than an index of the query. */
export const comparedTermsMax = 32

/** Depth of an event's metadata. The log and its readers copy it by recursion. */
export const metadataDepthMax = 256

/** Blocks of one commit in an export: an import holds all of them in memory. */
export const importedBlocksMax = 1_000_000

/** Bytes of appends that may be queued before `append` waits for room. */
export const queueBytesMaxDefault = 64 * 1024 * 1024

/**
 * Bytes that each queued payload counts in addition to its size, so that the queue limits empty
 * payloads too.
 */
export const queueBytesPerPayload = 64

/** Maximum bytes of one commit: limits its latency and the size of its batch. */
export const commitBytesMax = 16 * 1024 * 1024

/**
 * Commits in flight at once, if the store keeps their order: while one travels to other machines,
 * the next one collects appends and starts.
 */
export const orderedWritesMax = 2

/** Bytes that must be queued before a commit starts while another one is still in flight. */
export const commitAheadBytesMin = 256 * 1024

/** A commit of so many bytes does not wait for the other callers of the event loop's turn. */
export const gatheredBytesMax = 32 * 1024

/** The log uses the memory of written blocks again if they are this large, and keeps so much of it. */
export const reusedBlockBytesMin = 16 * 1024
export const reusedBytesMax = 2 * 1024 * 1024

/**
 * Bytes that a read fetches from the store at a time. The default of 16 KiB makes reading blocks
 * three times slower.
 */
export const readAheadBytes = 1024 * 1024

/**
 * Blocks that a read fetches from the store at a time: limits memory if each block has only one
 * event.
 */
export const readAheadBlocks = 1000

/**
 * Limits of the recent commits that stay in memory for live readers: their bytes (a default) and
 * their number.
 */
export const recentBytesMaxDefault = 16 * 1024 * 1024
export const recentCommitsMax = 4096

/**
 * Blocks that an entry of `commits` names: a trim rewrites the entries of the blocks that it removes. Larger
 * commits have several entries.
 */
export const blocksPerEntryMax = 100

/** Topics whose state a commit loads at a time: each load takes about 10 KiB until it ends. */
export const topicLoadsMax = 1000

/** Conditions and idempotency keys for which a commit reads at a time. Each read may hold a large block. */
export const conflictReadsMax = 16

/** Topics whose state stays in memory between commits. */
export const topicStatesMax = 65_536

/**
 * Topics of at most this many events and bytes are read through the database's index. For longer ones, an
 * iterator is faster. Aggregates of event sourcing have some dozen events.
 */
export const shortTopicEventsMax = 1000
export const shortTopicBytesMax = 64 * 1024

/** Memory for the parts of the label index that queries have read. */
export const cacheBytesMaxDefault = 128 * 1024 * 1024

/**
 * Producers of a topic whose results stay in memory between commits: 100 bytes to 1 KiB each. A client is
 * a producer of each topic that it appends to.
 */
export const producerStatesMax = 65_536

/**
 * Types, and tags, whose last use stays in memory for the conditions of appends; about 100 bytes
 * each.
 */
export const labelAgesMax = 100_000

/**
 * Labels (types and tags) of the last commits, and their blocks, that the label index keeps in
 * memory before it writes them as a section.
 */
export const recentLabelsMax = 65_536
export const recentLabelBlocksMax = 16_384

/** Labels in one part of a section: a reader reads the whole part to find one, 12 bytes each. */
export const labelsPerPart = 1024

/** The label index merges sections of one level once there are this many. */
export const sectionsPerLevel = 16

/** Sections of this level stay as they are: they have about 16 million labels. */
export const sectionLevelMax = 3

/**
 * A label with at least this many blocks, which are more than an eighth of all, is not worth an
 * entry for each.
 */
export const frequentBlocksMin = 4096

/** Sections in which a query looks for labels at a time. */
export const sectionReadsMax = 64

/** Blocks that a query reads at a time, once the label index has found them. */
export const matchedBlocksAtATime = 32

/** Entries of a label that a search in the database's index looks at: first few, because the reader may stop. */
export const firstPostingsMax = 64
export const searchedPostingsMax = 512

/** The same for the condition of an append, which mostly finds none. */
export const conflictPostingsMax = 32

/** Types and tags of a query for that index. Each search reads some pages for each tag. */
export const directTermsMax = 256

/** Topics whose names a query of several topics need not look up in their commits. */
export const namedTopicsMax = 65_536

/** In a topic with so few events, a query reads all of them instead of the label index. */
export const scannedEventsMax = 4096

/** Cursors whose record stays in memory between commits. */
export const cursorStatesMax = 10_000

/**
 * To count what a cursor over several topics has not passed, the log looks for the topics of this
 * many commits at most. If there are more, it looks at each topic.
 */
export const lagCommitsMax = 10_000

/**
 * Results kept for each producer of a topic, to recognize retries. A producer may have this many
 * appends in flight.
 */
export const producerResultsMax = 64

/** Trimming a topic forgets its producers that have appended nothing for this long. */
export const producerExpiryMs = 7 * 24 * 60 * 60 * 1000

/** Topic and consumer names, in bytes of UTF-8. */
export const nameBytesMax = 255

/** The type of an event, and each of its tags, in bytes of UTF-8. */
export const labelBytesMax = 255

/** Tags of one event. */
export const tagsMax = 64

/** The reason for a redaction, in characters. */
export const redactReasonMax = 1000

/** The metadata of one event, in bytes of JSON. */
export const metadataBytesMax = 64 * 1024

/**
 * Unacknowledged events that all instances of one consumer may hold together; they are kept in
 * memory.
 */
export const heldMax = 10_000

/**
 * Events of one consumer that may wait for a retry. Each takes about 100 bytes of memory, and each
 * change of the cursor stores their times.
 */
export const retriesMax = 100_000

/** Dead letters that may wait to be handled again by one consumer. Each takes about 300 bytes of memory. */
export const replaysMax = 50_000

/**
 * How long new events wait for an instance with their query while only other instances run. Kubernetes
 * restarts a program that crashes within half of that time.
 */
export const absentQueryMs = 10 * 60_000

/** Queries without an instance that a consumer remembers. Each change of its cursor stores them. */
export const absentQueriesMax = 32

/** How long the log remembers a deleted topic at least, for readers that lag behind. */
export const deletionNoteMs = 30 * 24 * 60 * 60_000

/** Old notes that a deletion drops: more than it adds, and so few that appends hardly wait. */
export const expiredNotesPerDeletion = 16

/** After this time, `run` takes a handler for hung. It is generous, because the work is then done twice. */
export const handlerTimeoutMsDefault = 30 * 60_000

/** Characters of an error that a dead letter keeps. */
export const errorTextMax = 1000

/** Errors of delayed events that a log keeps in memory: about 20 MB at most. */
export const attemptErrorsMax = 10_000

/** Errors within an error that a dead letter names; more would not fit into its text. */
export const errorCausesMax = 16

/**
 * Events of one consumer that stay in memory while they wait for others with the same value; later
 * ones are read again.
 */
export const waitingEventsMax = 10_000

/**
 * Timeout of events sent to another process ahead of time: if its program has not received an event
 * by then, the event goes to another instance. Clients keep such events for a shorter time.
 */
export const reservedMsMax = 20_000

/**
 * How long an ordered consumer waits for its earlier workers after a restart of the log. Clients try again at least
 * every two seconds, and a worker that has crashed must not stop the others for long.
 */
export const workerReturnMs = 10_000

/**
 * The shortest timeout that `run` asks a server for. It extends a delivery after a third of `ackTimeoutMs`, so the
 * delivery outlasts a silence of `workerReturnMs`.
 */
export const runAckTimeoutMsMin = 15_000

/** The most keys for which a returning worker can say that it is busy. An instance holds no more events. */
export const busyKeysMax = 10_000

/**
 * Events that an instance gets at a time if there are several, so that each gets a share of a few
 * events.
 */
export const deliveriesPerTurn = 16

/**
 * Delay before a consumer with a query stores that it has passed events that do not match, so that
 * not each append causes a write of the cursor.
 */
export const passedStoreMs = 1000

/** Keys deleted in one batch by trim and deleteTopic. Appends wait meanwhile. */
export const deletesPerBatch = 500

/**
 * The store compacts the removed events of a topic once they take this much disk space: each
 * compaction also rewrites some 10 MB around them.
 */
export const compactionBytesMin = 8 * 1024 * 1024

/** Or once they are this many, however small: each read of their range walks past all of them. */
export const compactionEntriesMin = 50_000

/**
 * Bytes compacted at a time. Each part flushes a write buffer before it is full. If many write
 * buffers filled up during one long compaction, appends would have to wait.
 */
export const compactionBytesMax = 256 * 1024 * 1024

/** Topics that may wait for a compaction of their removed events. */
export const compactionTopicsMax = 10_000

/** Delay before a compaction, so that it covers further events removed in that time. */
export const compactionDelayMs = 1000

/** Delay after opening before the log looks for space of events that were removed earlier. */
export const leftoversDelayMs = 60_000

/**
 * The log skips that search if it has more topics than this, because the search keeps their names
 * in memory.
 */
export const leftoversTopicsMax = 100_000

/** How long closing the log may wait for the compaction of events that were just trimmed. */
export const closingCompactionMs = 2000

/** How long closing the log may wait for pending erasures. They continue when it opens again. */
export const closingErasureMs = 5000

/** The longest pause before the log tries a background job again. Each attempt may read many files. */
export const jobRetryMsMax = 60_000

/** An erasure deletes an unused key after so many bytes, so that each of LevelDB's 2 MiB files gets one. */
export const erasureMarkBytes = 1024 * 1024

/** How far the clock may be behind the last id before the log reports it. */
export const clockBehindMsDefault = 1000

/** How far the time of an imported event may be ahead of the clock. */
export const futureTimeMsMax = 60_000

/** Time between two runs of retention. */
export const retentionIntervalMsDefault = 60_000

/** Retention by age follows jumps of the clock up to this size at once. */
export const clockStepMsMax = 60_000

/**
 * How long retention by age ignores a larger jump ahead. An operator has time to notice a wrong
 * clock, and a machine that was asleep only trims later.
 */
export const clockDoubtedMs = 24 * 60 * 60 * 1000

/**
 * Blocks that a merge looks at. Of a topic that gets a single event at a time, a block then has as many
 * events as one of a large append.
 */
export const mergedBlocks = 1024

/** The same if the blocks are of many topics. Appends wait while the merge is written. */
export const mergedBlocksMax = 4096

/** So many of the newest blocks are not merged: readers at the end of the log are likely to read them. */
export const unmergedBlocks = 1024

/** Fewer blocks of a topic than this are not worth a merge. */
export const mergedBlocksMin = 8

/** Larger blocks are not merged: for them, a key of their own costs little. */
export const smallBlockBytes = 4096

/** Blocks that a merged commit names: a trim of one topic rewrites the entry, and queries decode it. */
export const mergedNamesMax = 256

/** Bytes of the merged blocks of a commit: a reader of several topics has all of them in memory. */
export const mergedBytesMax = 4 * 1024 * 1024

/** Blocks of a pack. A trim or a redaction of one of them makes the log pack the others again. */
export const packedBlocks = 1024

/** Fewer unmerged blocks are not worth a pack, and a reader that needs fewer takes none. */
export const packedBlocksMin = 128

/** Blocks that are larger on average get no pack: they lie in the segments, in the order of the log. */
export const packedBlockBytes = 1024

/** A pack is a second copy, so the log keeps it only if it compresses to this share. */
export const packedPercentMax = 50

/** Delay before the log replaces a deleted pack, so that this covers further trims in that time. */
export const repackDelayMs = 60_000

/** Topics in a list: a reader may need a scan of its own for each. */
export const listedTopicsMax = 100

/** Bytes of the names in a list of topics. Percent-encoded, they must fit into the URL of a request. */
export const listedTopicBytesMax = 4000

/** Bytes of the name of a cursor over a list of topics, which must fit into the path of a URL. */
export const listNameBytesMax = 700

/** A waiting event with its tags, metadata and condition. LevelDB rewrites it again and again while it waits. */
export const waitingBytesMax = 256 * 1024

/** Events that one append schedules and unschedules. Other appends wait while the log looks them up. */
export const scheduleChangesMax = 10_000

/** The latest time of a scheduled event, and its longest delay. Ids end in the year 2554. */
export const scheduleTimeMsMax = Date.UTC(2500, 0, 1)
export const scheduleDelayMsMax = 100 * 365 * 24 * 60 * 60_000

/** The shortest interval of a recurring event, as that of a cron pattern. Each occurrence costs a write. */
export const scheduleEveryMsMin = 1000

/** Different cron patterns of one append, and those that a log keeps parsed. Each costs time and memory. */
export const cronPatternsMax = 100

/** The metadata of a recurring event. The rest of `metadataBytesMax` is for `occurrence`. */
export const recurringMetadataBytesMax = 63 * 1024

/** Records of waiting events that an append reads at a time, to replace them. */
export const waitingReadsMax = 256

/** Due events of one commit, their bytes, and their conditions. Appends wait while the log reads them. */
export const dueEventsMax = 1000
export const dueBytesMax = 4 * 1024 * 1024
export const dueConditionsMax = 100

/** Once its conditions have had so many types and tags, or taken so long, a commit takes no further due event. */
export const dueTermsMax = 1000
export const dueConditionsMsMax = 20

/** While events wait, the log looks at the clock this often, because the clock may jump. */
export const dueCheckMs = 1000

/** Delay before the log tries a due event again that damage has kept from being appended. */
export const dueRetryMs = 60_000

/** How long a restored log waits for a further export before it appends overdue events. */
export const restoredHoldMs = 2000

/** A page of waiting events ends after so many bytes, so that it fits into one message. */
export const waitingPageBytesMax = 2 * 1024 * 1024

/** So many waiting events of some topics are sorted in memory. More are searched among those of all topics. */
export const sortedWaitingMax = 2000

/**
 * Attempts of one decision. Each lost attempt means that another decision was stored, so this is how many
 * may overtake it: a busy process that is nearer to the log wins until its queue is empty.
 */
export const decisionAttemptsMaxDefault = 1000

/** Time for the async callback of a decision. One that hangs would stop all decisions on its query. */
export const decisionTimeoutMsDefault = 10_000

/** Repetitions of a decision's append with a key and an unknown outcome. Each may take a client's whole deadline. */
export const decisionResendsMax = 2

/** A fold holds about this much of a read at once. A shorter read may need no check for removals. */
export const heldEventsMax = 2048
export const heldBytesMax = 4 * 1024 * 1024

/** A fold gives the event loop a turn after this time. Ten folds at once then stop it for about 10 ms. */
export const foldSliceMs = 1

/** For so few events, a fold does not look at the time. */
export const foldedAtOnceMax = 256

/** Topics that a state remembers. With more, the check after a trim reads more events. */
export const headTopicsMax = 100

/** Reads for newer events while trims overtake each. Steady trims must not keep a fold from ending. */
export const overtakenReadsMax = 4

/** The kept states of one log, and their estimated size. Each removal looks at all of them. */
export const keptStatesMax = 10_000
export const keptBytesMax = 64 * 1024 * 1024

/** A second read of more events costs a client more than the two versions that save it. */
export const rereadEventsMax = 256

/** An idle client does not hear of others' erasures, so it drops an unused state after one or two of these periods. */
export const keptSweepMs = 5 * 60_000

/** Topics, and lists or prefixes, whose version of removals is in memory. Losing one costs its states a check. */
export const removalTopicsMax = 50_000
export const removalSelectorsMax = 1000

/** Projections that a log lists. One answer has all of them, and each redaction looks at each. */
export const projectionsMax = 1000

/** Characters of the name of a projection, which each of its reports stores. */
export const projectionNameMax = 255

/** An instance of a projection counts as stopped after so much silence: three of its heartbeats, and time for the last. */
export const projectionSilenceMs = 35_000

/** Instances of one projection that the log keeps in memory. One is enough to show that it runs. */
export const projectionInstancesMax = 16

/** Characters of the id of such an instance: enough for a UUID. */
export const projectionInstanceIdMax = 64

/** Characters of a query that a report stores: some 800 tags. Each list of projections reads all reports. */
export const reportedQueryMax = 8 * 1024

/** While an update runs two versions of a projection, the lower one reports only after so much silence. */
export const lowerVersionMs = 60_000

/** Events that a list reads for one count. The console asks for the list every few seconds. */
export const countedEventsMax = 10_000

/** Events and topics that one list of projections looks at. The projections share them evenly. */
export const listedLagStepsMax = 100_000

/** So many bytes that a list reads count as one more event. */
export const lagStepBytes = 4096

/** Events of a dead-letter topic that the log counts. It reads them again after each trim or replay. */
export const countedLettersMax = 100_000

/** Spans of its history that a log keeps. Each takes about 30 bytes in a full export. */
export const historySpansMax = 10_000

/** Names of epochs that a cluster keeps. Its bucket falls so many leaders behind only in a long outage. */
export const epochNamesMax = 1000
